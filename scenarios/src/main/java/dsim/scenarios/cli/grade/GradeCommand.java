package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dsim.document.Document;
import dsim.document.Numbers;
import dsim.random.Seed;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.ProgressLine;
import dsim.scenarios.cli.hunt.SearchOptions;
import dsim.scenarios.cli.option.Jobs;
import dsim.scenarios.cli.option.OptionValues;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.cli.option.SetOption;
import dsim.scenarios.cli.option.SharedOption;
import dsim.scenarios.cli.output.JournalPlace;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.grade.ClassGrading;
import dsim.scenarios.grade.GradeReport;
import dsim.scenarios.grade.Grading;
import dsim.scenarios.grade.Mark;
import dsim.scenarios.grade.Submission;
import dsim.scenarios.grade.roster.ClassList;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.DisturbedException;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.Programs;
import dsim.scenarios.program.Variation;
import dsim.scenarios.workspace.UsageException;
import dsim.sim.socket.ProgramException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `grade`: hunts the folder of each student with the same seeds.
@Command(
        name = "grade",
        description = {"Runs each student's programs with the same seeds.", "This runs their code with your rights."},
        mixinStandardHelpOptions = true)
public final class GradeCommand implements Callable<Integer> {

    private static final int SEEDS_MAX = 100_000;

    private final Console console;

    @Parameters(index = "0", paramLabel = "SCENARIO", description = "A scenario file with programs.")
    private String file = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "FOLDER",
            description = "A folder for each student, or one folder that contains the folders of all students.")
    private List<Path> folders = new ArrayList<>();

    @Mixin
    private SharedOption seeds = SharedOption.seeds("The seeds for each student; 5 means 1..5 (default: 1..20).");

    @Mixin
    private SetOption set = new SetOption();

    @Option(names = "--reference", paramLabel = "FOLDER", description = "Your own solution, which has to pass first.")
    private Optional<Path> reference = Optional.empty();

    @Option(
            names = "--class",
            paramLabel = "FILE",
            description = "The class list, as CSV. A row such as kim,stop.at=60s changes the scenario for one student.")
    private Optional<String> classList = Optional.empty();

    @Mixin
    private SharedOption runLimit = SharedOption.time("The processor time that one run may take (default: 1min).");

    @Option(names = "--fresh", description = "Starts again instead of continuing an interrupted call.")
    private boolean fresh;

    @Mixin
    private SearchOptions search = new SearchOptions();

    @Mixin
    private Jobs jobs = new Jobs();

    @Mixin
    private ReportOptions files = new ReportOptions();

    public GradeCommand(Console console) {
        this.console = console;
    }

    /// A missing interpreter or JDK is not the fault of a student.
    private static void requireLanguages(Scenario scenario) {
        try {
            Programs.open(scenario).close();
        } catch (NotStartedException _) {
            // it is in the row of this student
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        files.check(console);
        ImmutableList<Seed> all =
                OptionValues.seeds(seeds.text().orElse("1..20"), SEEDS_MAX).all();
        Grading.Plan plan = new Grading.Plan(
                all,
                search.varies(),
                OptionValues.duration("--for", runLimit.text().orElse("1min")));
        StudentFolders reader = new StudentFolders(
                console,
                file,
                Overrides.none()
                        .with(set.edits())
                        .with(search.editsAfter(set.edits()))
                        .withSeed("1"),
                classList.map(list -> ClassList.read(console, list)).orElse(ClassList.NONE),
                reference);
        List<Submission> students = reader.students(folders);
        Optional<Submission> solution = reference.map(reader::reference);
        Scenario scenario = students.getFirst().draft().compile().orElseThrow();
        requireLanguages(scenario);
        JournalPlace place = JournalPlace.open(console, "grade-" + scenario.name(), choiceOfRuns(), fresh);
        return place.during(
                console, interruption -> grade(scenario.name(), plan, reader, students, solution, place, interruption));
    }

    /// The words that choose the runs. A command with the same words continues an interrupted one.
    private List<String> choiceOfRuns() {
        return Stream.of(
                        file,
                        folders,
                        reference,
                        classList,
                        seeds.text(),
                        set.values(),
                        search.editsAfter(set.edits()),
                        search.varies())
                .map(String::valueOf)
                .toList();
    }

    private int grade(
            String name,
            Grading.Plan plan,
            StudentFolders reader,
            List<Submission> students,
            Optional<Submission> solution,
            JournalPlace place,
            Interruption interruption) {
        ImmutableSet<Variation> wanted = search.varies() ? ImmutableSet.copyOf(Variation.values()) : ImmutableSet.of();
        int jobCount = students.stream()
                .flatMap(student -> student.varied(wanted).compile().stream())
                .mapToInt(jobs::count)
                .min()
                .orElse(1);
        ProgressLine progress = ProgressLine.ticking(console, "students").begin(students.size());
        try {
            Grading grading = new Grading(
                    plan, place.journal(), console.clock(), interruption, interruption::isWanted, remark -> {
                        progress.clear();
                        console.report(remark + "; Ctrl-C prints the finished rows");
                    });
            Optional<Mark> marked = solution.flatMap(teachers -> grading.markReference(teachers, wanted));
            Optional<Mark> ofSolution = interruption.isWanted() ? Optional.empty() : marked;
            ImmutableSet<Variation> fair =
                    ofSolution.map(GradeCommand::variationsOf).orElse(wanted);
            ClassGrading ofClass = new ClassGrading(grading, fair, interruption::isWanted);
            List<Mark> marks = ofClass.marks(students, reader::readAgain, jobCount, progress::step);
            List<Mark> withSolution =
                    Stream.concat(ofSolution.stream(), marks.stream()).toList();
            Optional<ProgramException> cut = ofClass.cutShortBy(withSolution);
            progress.close();
            if (grading.reused() > 0) {
                console.report(Numbers.counted(grading.reused(), "run") + " reused from " + place.path());
            }
            GradeReport report =
                    GradeReport.of(name, plan.seeds(), Sets.difference(wanted, fair), withSolution.stream());
            Document document = ofClass(report, marks, students.size(), ImmutableMap.of());
            files.print(console, document);
            String howToContinue = "finished runs are kept in " + place.path() + "; run the same command to continue"
                    + (files.isAsked() ? "; no report was written" : "");
            if (cut.isPresent() && !interruption.isWanted()) {
                throw new DisturbedException(cut.get().getMessage() + ". The marks are incomplete; " + howToContinue);
            }
            Optional<StudentPages> pages = files.page()
                    .map(page -> new StudentPages(console, page, report, grading, interruption, optionsOfRuns()));
            List<StudentPages.Page> feedback =
                    pages.map(writer -> writer.of(marks, reader, jobCount)).orElse(List.of());
            if (interruption.isWanted()) {
                console.report("interrupted; " + howToContinue);
                return ExitCode.INTERRUPTED;
            }
            Map<String, String> links = new HashMap<>();
            for (StudentPages.Page each : feedback) {
                pages.orElseThrow().write(each);
                links.put(each.student(), each.name());
            }
            files.write(ofClass(report, marks, students.size(), links), new EarlierMarks(console, marks));
            return interruption.isWanted() ? ExitCode.INTERRUPTED : ExitCode.of(document.status());
        } finally {
            progress.close();
        }
    }

    /// The options that change the runs without changing the scenario.
    private ImmutableList<String> optionsOfRuns() {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        runLimit.text().ifPresent(limit -> words.add("--for", limit));
        if (!search.varies()) {
            words.add("--no-variations");
        }
        return words.build();
    }

    /// The report of the class. If a student has not passed the runs without random faults, it suggests the command
    /// that repeats them.
    private Document ofClass(GradeReport report, List<Mark> marks, int students, Map<String, String> pages) {
        Untested untested =
                marks.stream().map(mark -> mark.submission().untested()).reduce(Untested.NOTHING, Untested::and);
        return report.ofClass(
                marks,
                students,
                pages,
                untested.remarks(search.wayToAllKinds()),
                marks.stream()
                        .flatMap(mark -> mark.seedOfPlan().map(seed -> again(mark, seed)).stream())
                        .limit(1)
                        .toList());
    }

    private dsim.document.Command again(Mark mark, Seed seed) {
        List<String> words = Lists.newArrayList("grade", file);
        folders.forEach(folder -> words.add(folder.toString()));
        reference.ifPresent(folder -> words.addAll(List.of("--reference", folder.toString())));
        classList.ifPresent(list -> words.addAll(List.of("--class", list)));
        Iterables.concat(set.values(), mark.submission().plan().settings())
                .forEach(setting -> words.addAll(List.of("--set", setting)));
        words.addAll(List.of("--seeds", seed + ".." + seed));
        if (mark.variations().isEmpty()) {
            words.add("--no-variations");
        }
        return console.call().with(ImmutableList.copyOf(words));
    }

    /// The variations that the teacher's solution passes with.
    private static ImmutableSet<Variation> variationsOf(Mark reference) {
        if (reference.result() != Mark.Result.PASSED) {
            throw new UsageException("no student is marked, since the reference solution '"
                    + reference.submission().folder() + "' does not pass: " + GradeReport.why(reference) + "; "
                    + reference.finding().observed());
        }
        return reference.variations();
    }
}
