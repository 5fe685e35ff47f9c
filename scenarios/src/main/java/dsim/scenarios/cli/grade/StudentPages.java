package dsim.scenarios.cli.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.document.Answer;
import dsim.document.Command;
import dsim.document.Listing;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.SpaceTime;
import dsim.document.WordList;
import dsim.random.Seed;
import dsim.reports.print.HtmlPrinter;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.ProgressLine;
import dsim.scenarios.cli.output.ResultFile;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.grade.GradeReport;
import dsim.scenarios.grade.Grading;
import dsim.scenarios.grade.Mark;
import dsim.scenarios.grade.Submission;
import dsim.scenarios.hunt.shrink.FailureReport;
import dsim.scenarios.hunt.shrink.ScenarioShrinker;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.seeds.WorkerPool;
import dsim.scenarios.show.diagram.DrawnRun;
import dsim.scenarios.workspace.Invocation;
import dsim.sim.socket.ProgramException;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The page of each student, and the failing scenario that it shows, beside the page of the class: `marks-ada.html`.
///
/// @param options the options of `grade` that a student has to repeat
record StudentPages(
        Console console,
        Path ofClass,
        GradeReport report,
        Grading grading,
        Interruption interruption,
        ImmutableList<String> options) {

    /// How long the failure of one student is shrunk. Each smaller scenario may run into a timeout.
    private static final Duration SHRINKING_MAX = Duration.ofMinutes(1);

    private static final String OMISSION =
            "The teacher's private values are left out of this scenario, so its run may differ from the graded run.";

    private static final String OMISSION_IN_COMMAND =
            "The command leaves out the teacher's private values, so its result may differ from your mark.";

    /// The files of a student.
    ///
    /// @param name the file name of the page, without its directory
    /// @param files their content, by their paths
    /// @param scenario the path of the failing scenario, which is among the files only if there is one
    record Page(String student, String name, ImmutableMap<Path, String> files, Path scenario) {}

    /// The pages of the students who have a folder. After an interruption, some are missing.
    List<Page> of(List<Mark> marks, StudentFolders folders, int jobs) {
        List<Mark> present =
                marks.stream().filter(mark -> mark.submission().hasFolder()).toList();
        try (ProgressLine progress = ProgressLine.ticking(console, "pages").begin(present.size())) {
            return WorkerPool.inOrder(
                    jobs, present, interruption::isWanted, mark -> Optional.of(of(mark, folders)), progress::step);
        }
    }

    /// Shrinks the first failure of a student. Thread safe.
    private Page of(Mark mark, StudentFolders folders) {
        Submission student = mark.submission();
        StudentView view = folders.viewOf(student);
        String name = String.valueOf(ofClass.getFileName()).replaceFirst("\\.[^.]*$", "") + "-"
                + student.student().replace(File.separatorChar, '-');
        Path scenario = ofClass.resolveSibling(name + ".yaml");
        ImmutableMap.Builder<Path, String> files = ImmutableMap.builder();
        List<Section> sections = new ArrayList<>();
        List<Command> next = new ArrayList<>();
        Optional<ScenarioDraft> draft = Optional.empty();
        Optional<Mark.Varied> worse = mark.finding().kind() == Mark.Kind.VARIED ? mark.varied() : Optional.empty();
        Mark.Finding finding = worse.map(Mark.Varied::finding).orElseGet(mark::finding);
        if (mark.result() != Mark.Result.PASSED
                && !mark.isDisturbed()
                && student.lack().isEmpty()) {
            try {
                Seed seed = report.seeds().get(finding.run());
                LabCopy lab = folders.copyFor(student);
                sections.add(
                        new Paragraphs(
                                "",
                                "Files that you need",
                                ImmutableList.of(
                                        "To repeat this result, create the folder '" + LabCopy.FOLDER
                                                + "' in the folder of your program. Copy "
                                                + WordList.of(lab.files(student))
                                                + " from your teacher's files into that folder, and keep their paths. Then run the command below in the folder of your program.")));
                next.add(Invocation.byName()
                        .with(Iterables.concat(lab.arguments(student, view, seed, report.leftOut()), options)));
                ScenarioDraft whole = student.varied(
                                worse.map(Mark.Varied::variations).orElse(mark.variations()))
                        .thenCompiledBy(view::withHiddenLines);
                boolean isOfPlan = worse.map(Mark.Varied::isOfPlan)
                        .orElse(mark.seedOfPlan().isPresent());
                ScenarioDraft varied = isOfPlan ? student.plan().in(whole) : whole;
                draft = Optional.of(
                        varied.with("scenario", "").with("sweep", "").with("seed", seed.toString()));
                Scenario asRun = grading.aimed(varied.compile().orElseThrow().withSeed(seed));
                draft = Optional.of(draft.get().withDrawnFaults(asRun));
                if (finding.kind() == Mark.Kind.FAILED_CHECK) {
                    ScenarioShrinker.Failing smallest = smallest(ScenarioShrinker.explicit(varied, asRun, "grade"));
                    sections.addAll(0, sections(smallest, view.of(smallest.draft()), scenario));
                    draft = Optional.of(smallest.draft());
                }
            } catch (ScenarioShrinker.NotRepeatedException | ProgramException _) {
                // the page has the scenario as far as it is known
            }
        }
        draft.ifPresent(whole -> {
            boolean mayDiffer = mayDiffer(whole, view, finding.kind());
            String text = view.of(whole).withPaths(this::fromPage).text();
            files.put(scenario, mayDiffer ? "# " + OMISSION + "\n" + text : text);
            if (mayDiffer) {
                sections.add(sections.size() - 1, new Paragraphs("", "", ImmutableList.of(OMISSION)));
                sections.add(new Paragraphs("", "", ImmutableList.of(OMISSION_IN_COMMAND)));
            }
        });
        files.put(
                ofClass.resolveSibling(name + ".html"),
                HtmlPrinter.print(report.ofStudent(mark, sections).withNext(next)));
        return new Page(student.student(), name + ".html", files.buildOrThrow(), scenario);
    }

    /// Whether the omitted values matter. The input of a teacher's program always may. Cells reach only the checkers,
    /// so they matter if a checker judges the run differently without them.
    private boolean mayDiffer(ScenarioDraft whole, StudentView view, Mark.Kind kind) {
        ScenarioDraft shown = view.of(whole);
        boolean callsNoChecker = kind == Mark.Kind.ENDLESS || kind == Mark.Kind.NO_RESULT;
        if (!view.withoutInputOfTeacher(whole).text().equals(whole.text())) {
            return true;
        } else if (callsNoChecker || shown.text().equals(whole.text())) {
            return false;
        }
        return !judged(shown).equals(judged(whole));
    }

    /// What the checks say about a run; empty if the run has no result.
    private List<String> judged(ScenarioDraft draft) {
        try {
            return draft.compile().stream()
                    .flatMap(scenario -> new SimulatedRun(scenario, interruption).evaluate().verdicts().stream())
                    .map(verdict -> verdict.explanation())
                    .toList();
        } catch (ProgramException _) {
            return List.of();
        }
    }

    private ScenarioShrinker.Failing smallest(ScenarioShrinker.Failing first) {
        long begun = console.clock().read();
        BooleanSupplier isOver =
                () -> interruption.isWanted() || console.clock().read() - begun > SHRINKING_MAX.toNanos();
        return ScenarioShrinker.shrink(first, interruption, isOver, _ -> {});
    }

    private static List<Section> sections(ScenarioShrinker.Failing failing, ScenarioDraft shown, Path scenario) {
        List<Section> sections =
                new ArrayList<>(FailureReport.sections(failing, scenario.toString(), Optional.empty(), _ -> true));
        // The assumptions are those of dsim's actors, not of the student's programs.
        sections.removeIf(
                section -> List.of("test", "assumptions").contains(section.key()) || section instanceof Answer);
        sections.replaceAll(section -> section instanceof Listing whole
                        && whole.key().equals("smallest")
                ? new Listing(whole.key(), whole.title(), shown.text().lines().collect(ImmutableList.toImmutableList()))
                : section);
        sections.addFirst(new Paragraphs("", "", ImmutableList.of(FailureReport.sentence(failing.failure()))));
        DrawnRun.of(failing.result().scenario()).report().document().sections().stream()
                .filter(SpaceTime.class::isInstance)
                .forEach(sections::add);
        sections.sort(Comparator.comparing(section -> section.key().equals("smallest"))); // the moment comes first
        return sections;
    }

    private String fromPage(String path) {
        Path directory = console.directory()
                .resolve(ofClass)
                .toAbsolutePath()
                .normalize()
                .resolveSibling("");
        String relative = directory
                .relativize(console.directory().resolve(path).toAbsolutePath().normalize())
                .toString();
        return relative.isEmpty() ? "." : relative;
    }

    void write(Page page) {
        page.files().forEach((path, content) -> ResultFile.at(console, path).write(content));
        if (!page.files().containsKey(page.scenario())) {
            ResultFile.remove(console, page.scenario());
        }
    }
}
