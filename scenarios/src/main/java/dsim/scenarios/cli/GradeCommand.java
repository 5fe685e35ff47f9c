package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import dsim.document.Document;
import dsim.document.Numbers;
import dsim.random.Seed;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.IoErrors;
import dsim.scenarios.cli.console.Percent;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.Given;
import dsim.scenarios.cli.option.Jobs;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.cli.record.JournalPlace;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ProgramPaths;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.grade.GradeReport;
import dsim.scenarios.grade.Grading;
import dsim.scenarios.grade.Mark;
import dsim.scenarios.grade.StudentFiles;
import dsim.scenarios.grade.Submission;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.Sweep;
import dsim.scenarios.program.Programs;
import dsim.scenarios.study.Journal;
import dsim.scenarios.study.WorkerPool;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code grade}: hunts the folder of each student with the same seeds. */
@Command(
        name = "grade",
        description = {"Runs each student's programs with the same seeds.", "This runs their code with your rights."},
        mixinStandardHelpOptions = true)
final class GradeCommand implements Callable<Integer> {

    private static final int SEEDS_MAX = 100_000;

    private final Console console;

    @Parameters(index = "0", paramLabel = "SCENARIO", description = "A scenario file with Python programs.")
    private String file = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FOLDER",
            description = "The programs of one student, for the groups without 'folder'.")
    private List<Path> folders = new ArrayList<>();

    @Option(names = "--seeds", paramLabel = "A..B", description = "The seeds for each student (default: 1..20).")
    private String seeds = "1..20";

    @Option(names = "--set", paramLabel = "PATH=VALUE", description = "Overrides a value of the file in all runs.")
    private List<String> set = new ArrayList<>();

    @Option(names = "--fresh", description = "Discards the runs of earlier calls.")
    private boolean fresh;

    @Mixin
    private SearchOptions search = new SearchOptions();

    @Mixin
    private Jobs jobs = new Jobs();

    @Mixin
    private ReportOptions files = new ReportOptions();

    GradeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        files.check(console);
        Sweep range = Given.seeds(seeds, SEEDS_MAX);
        ImmutableList<Seed> all = LongStream.range(0, range.seeds())
                .mapToObj(i -> Seed.of(range.firstSeed().value() + i))
                .collect(ImmutableList.toImmutableList());
        List<Submission> submissions = submissions();
        Scenario scenario = submissions.get(0).draft().compile().orElseThrow();
        Programs.open(scenario).close(); // a missing interpreter is not the fault of a student
        GradeReport report = new GradeReport(scenario.name(), all);
        JournalPlace place = JournalPlace.open(console, "grade-" + scenario.name(), fresh);
        try (Journal journal = place.journal();
                Interruption interruption = new Interruption(console)) {
            Grading grading = new Grading(all, journal, interruption);
            List<Mark> marks = forEach(submissions, "students", interruption, grading::mark);
            if (grading.reused() > 0) {
                console.report(Numbers.counted(grading.reused(), "run") + " reused from " + place.path());
            }
            Document document = report.ofClass(marks, submissions.size());
            files.print(console, document);
            files.write(document);
            files.page()
                    .map(page -> new StudentPages(console, page, report, interruption))
                    .ifPresent(pages -> forEach(marks, "pages", interruption, mark -> Optional.of(pages.of(mark)))
                            .forEach(pages::write));
            return interruption.isWanted() ? ExitCode.INTERRUPTED : ExitCode.of(document.status());
        } catch (UncheckedIOException e) {
            throw new UsageException(
                    place.path() + " cannot be written: " + IoErrors.of(Objects.requireNonNull(e.getCause())));
        }
    }

    /** The results in the order of the tasks. */
    private <T, R> List<R> forEach(
            List<T> tasks, String noun, Interruption interruption, Function<T, Optional<R>> work) {
        SortedMap<Integer, R> results = new TreeMap<>();
        Iterator<Integer> next = IntStream.range(0, tasks.size()).iterator();
        try (Percent progress = new Percent(console, noun, tasks.size())) {
            WorkerPool.<Integer, Optional<R>>work(
                    jobs.count(true),
                    () -> next.hasNext() && !interruption.isWanted() ? Optional.of(next.next()) : Optional.empty(),
                    index -> work.apply(tasks.get(index)),
                    (index, result) -> {
                        result.ifPresent(each -> results.put(index, each));
                        progress.step();
                    });
        }
        return ImmutableList.copyOf(results.values());
    }

    /** A student has the name of the folder; where two have the same, all have its path. */
    private List<Submission> submissions() {
        if (!Files.isRegularFile(console.directory().resolve(file))) {
            throw new UsageException(
                    "'" + file + "' is no scenario file: expected SCENARIO, and then the folders of the students");
        }
        List<Path> distinct = folders.stream()
                .map(Path::normalize)
                .map(path -> path.toString().isEmpty() ? Path.of(".") : path)
                .distinct()
                .toList();
        boolean haveOwnNames =
                distinct.stream().map(Path::getFileName).distinct().count() == distinct.size();
        ScenarioSource source = new ScenarioSource(console);
        return distinct.stream()
                .map(folder -> submission(
                        String.valueOf(haveOwnNames ? folder.getFileName() : folder), folder.toString(), source))
                .toList();
    }

    private Submission submission(String student, String folder, ScenarioSource source) {
        if (!Files.exists(console.directory().resolve(folder))) {
            throw new UsageException("no such folder: '" + folder + "'");
        }
        StudentFiles loader = new StudentFiles(console.directory(), folder);
        ParseResult reading = source.valid(new ScenarioReader(console.algorithms())
                .read(file, loader, search.overrides(console, set), tree -> ProgramPaths.withFolder(tree, folder)));
        if (!reading.orThrow().hasPrograms()) {
            throw new UsageException("'" + file
                    + "' has no group with 'python'. To verify the records of students, use 'replay --against'");
        }
        return new Submission(student, folder, search.draft(reading), loader.lack());
    }
}
