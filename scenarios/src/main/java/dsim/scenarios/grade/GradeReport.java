package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Presentation;
import dsim.document.Remarks;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.IgnoredSettings;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.run.seeds.SeedList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The reports of a class and of each of its students.
///
/// @param leftOut the variations that the teacher's solution does not pass with
/// @param duties what has points
public record GradeReport(
        String scenario, ImmutableList<Seed> seeds, ImmutableList<Variation> leftOut, ImmutableList<Duty> duties) {

    /// Creates the reports.
    ///
    /// @param marks the marks of the reference solution and of the students, which show the duties
    public static GradeReport of(
            String scenario, ImmutableList<Seed> seeds, Collection<Variation> leftOut, Stream<Mark> marks) {
        return new GradeReport(scenario, seeds, ImmutableList.copyOf(leftOut), Score.dutiesOf(marks));
    }

    /// The report of the class.
    ///
    /// @param students how many were to be graded; an interruption leaves fewer marks
    /// @param pages the names of the files beside the report, by student
    public Document ofClass(
            List<Mark> marks, int students, Map<String, String> pages, Remarks remarks, List<Command> next) {
        Multiset<Mark.Result> results = marks.stream()
                .filter(mark -> mark.submission().hasFolder())
                .map(Mark::result)
                .collect(ImmutableMultiset.toImmutableMultiset());
        int absent = marks.size() - results.size();
        int passed = results.count(Mark.Result.PASSED);
        int open = results.count(Mark.Result.OPEN);
        List<Section> sections = new ArrayList<>();
        sections.add(Facts.topLevel(
                new Facts.Fact("scenario", "", scenario),
                new Facts.Fact("seeds", "", seeds.size()),
                new Facts.Fact("passed", "", passed),
                new Facts.Fact("failed", "", results.count(Mark.Result.FAILED)),
                new Facts.Fact("open", "", open),
                new Facts.Fact("leftOut", "", keys(leftOut)),
                new Facts.Fact("studentGroups", "", groups(marks, Submission::groups)),
                new Facts.Fact("teacherGroups", "", groups(marks, Submission::teachers))));
        PointsReport points = new PointsReport(duties, marks);
        List<Section> ofPoints = new ArrayList<>();
        if (!duties.isEmpty()) {
            ofPoints.add(points.table(mark -> linked(mark.submission().student(), pages)));
            sections.addAll(ofPoints);
        }
        sections.add(Table.of("", "Students", marks)
                .words("", "student", mark -> linked(mark.submission().student(), pages))
                .words("", "result", GradeReport::result)
                .words("", "why", GradeReport::why)
                .with(Column.below("", "observed"), mark -> mark.finding().observed())
                .build());
        if (marks.stream().anyMatch(mark -> mark.varied().isPresent())) {
            sections.add(varied(marks));
        }
        sections.add(answer(marks, ofPoints));
        sections.addAll(remarks.sections());
        Status status = status(results, marks.size() < students);
        return new Document(
                        "Grades for " + scenario + ", seeds " + SeedList.range(seeds.getFirst(), seeds.size()),
                        status,
                        remarks.qualified(
                                status,
                                passed + " of " + Numbers.counted(results.size(), "student") + " passed"
                                        + (open > 0 ? ", " + open + " open" : "")
                                        + (absent > 0 ? "; " + absent + " more without a folder" : "")
                                        + (marks.size() < students
                                                ? "; interrupted before the other " + (students - marks.size())
                                                : "")),
                        ImmutableList.copyOf(sections),
                        Optional.of(DistinctNames.ofColumns(
                                withCells(points.addTo(data(marks)), marks).build())),
                        ImmutableList.copyOf(next))
                .presented(GradeReport::openIfVacuous);
    }

    private static String groups(List<Mark> marks, Function<Submission, ImmutableSet<String>> some) {
        return marks.stream()
                .flatMap(mark -> some.apply(mark.submission()).stream())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static Table varied(List<Mark> marks) {
        return Table.of(
                        "",
                        "Only with a variation, and not counted in the points",
                        Iterables.filter(marks, mark -> mark.varied().isPresent()))
                .words("", "student", mark -> mark.submission().student())
                .words("", "why", mark -> mark.varied().orElseThrow())
                .with(
                        Column.below("", "observed"),
                        mark -> mark.varied().orElseThrow().finding().observed())
                .build();
    }

    private static Status status(Collection<Mark.Result> results, boolean isIncomplete) {
        if (results.contains(Mark.Result.FAILED)) {
            return Status.FAIL;
        } else if (isIncomplete) {
            return Status.INCONCLUSIVE;
        }
        return results.contains(Mark.Result.OPEN) ? Status.VACUOUS : Status.PASS;
    }

    private static Object linked(String student, Map<String, String> pages) {
        String page = pages.get(student);
        return page == null ? student : new Value.Link(student, page);
    }

    private static Object result(Mark mark) {
        Mark.Result result = mark.result();
        return result == Mark.Result.OPEN ? result : result == Mark.Result.PASSED;
    }

    /// The short form leaves out the students who have passed without a remark.
    private Answer answer(List<Mark> marks, List<Section> points) {
        String teachers = groups(marks, Submission::teachers);
        String ending = teachers.isEmpty() ? "." : ", and yours in " + teachers + ".";
        boolean isLackedByAll = !marks.isEmpty()
                && marks.stream().allMatch(mark -> mark.submission().lack().isPresent());
        boolean hasNoFaults = marks.stream()
                .limit(1)
                .flatMap(mark -> mark.submission().draft().compile().stream())
                .anyMatch(graded ->
                        graded.chaos().isEmpty() && graded.faults().entries().isEmpty());
        return Answer.of(
                        "A student passes if every seed tests all checks and none fails.",
                        hasNoFaults ? "No faults were injected. To add random faults, use --storm." : "",
                        marks.isEmpty()
                                ? ""
                                : "The student's programs run in " + groups(marks, Submission::groups) + ending,
                        marks.stream().anyMatch(mark -> mark.result() == Mark.Result.OPEN)
                                ? "An open result is neither a pass nor a failure: decide it by what was observed."
                                : "",
                        leftOut.isEmpty()
                                ? ""
                                : "Left out for all, since the reference solution does not pass with it: "
                                        + Variation.nouns(leftOut) + ".",
                        isLackedByAll
                                ? "Every folder lacks a file. If that program is yours, give its group the key"
                                        + " 'folder: .'."
                                : "")
                .showing(points.toArray(Section[]::new))
                .showing(Table.of(
                                "",
                                "Students to look at",
                                Iterables.filter(marks, mark -> !why(mark).isEmpty()))
                        .words("", "student", mark -> mark.submission().student())
                        .words("", "result", GradeReport::result)
                        .words(
                                "",
                                "why",
                                mark -> mark.withException(cause(mark) + detail(mark)) + ignoredSettings(mark))
                        .build());
    }

    /// The observation behind a mark, where the kind of the finding or the name of a check says too little.
    private static String detail(Mark mark) {
        Mark.Finding finding = mark.finding();
        return switch (finding.kind()) {
            case FAILED_CHECK -> {
                GradedRun run = mark.runs().get(finding.run());
                yield run.objectionOfChecker()
                        .map(words -> "; seed " + run.seed() + ": " + words)
                        .orElse("");
            }
            case LEFT_OPEN, NO_RESULT, ENDLESS, BROKEN, NOT_STARTED, OTHER_FILES, VARIED -> "; " + finding.observed();
            default -> "";
        };
    }

    /// The reason for a result in a few words; empty for a pass without a remark.
    public static String why(Mark mark) {
        return cause(mark) + ignoredSettings(mark);
    }

    /// A clause about the settings that dsim has ignored, which may be why a student has not passed; empty if there are
    /// none.
    private static String ignoredSettings(Mark mark) {
        List<String> ignored = RunSummary.ignoredIn(mark.runs().stream().map(GradedRun::summary));
        return ignored.isEmpty() || mark.result() == Mark.Result.PASSED ? "" : "; " + IgnoredSettings.clause(ignored);
    }

    private static String cause(Mark mark) {
        Mark.Kind kind = mark.finding().kind();
        String exits = mark.runsWithExit() == 0 ? "" : "exited with an error" + share(mark.runsWithExit(), mark);
        String alsoExits = exits.isEmpty() ? "" : "; " + exits;
        String need = mark.need()
                .map(each -> need(each, mark))
                .or(() -> mark.varied().map(each -> "; " + Mark.Kind.VARIED + ": " + each))
                .orElse("");
        return switch (kind) {
            case PASSED -> exits;
            case VARIED -> kind + ": " + mark.varied().orElseThrow() + alsoExits;
            case FAILED_CHECK ->
                String.join(", ", mark.checks().values())
                        + share(mark.failedRuns().size(), mark)
                        + mark.seedOfPlan()
                                .map(seed -> "; seed " + seed + " fails without its random faults")
                                .orElse("")
                        + need
                        + alsoExits;
            case UNTESTED, LEFT_OPEN, TEACHERS_PROGRAM ->
                kind + (mark.openRuns() > 0 ? share(mark.openRuns(), mark) : "") + need + alsoExits;
            case NO_RESULT, OTHER_WORDING, ENDLESS -> kind + need + alsoExits;
            case NO_FOLDER, NO_PROGRAM, OTHER_FILES, BROKEN, NOT_STARTED -> kind.toString();
        };
    }

    private static String share(long runs, Mark mark) {
        return " (" + runs + " of " + Numbers.counted(mark.runs().size(), "seed") + ")";
    }

    private static String need(Mark.Need need, Mark mark) {
        String nouns = mark.nouns(need.variations());
        return need.passesWithout()
                ? "; needs " + nouns + ", and passes without"
                : "; seed " + mark.runs().get(mark.finding().run()).seed() + " needs " + nouns;
    }

    private static String keys(List<Variation> variations) {
        return String.join("; ", Lists.transform(variations, Variation::key));
    }

    private static Table.Columns<Mark> data(List<Mark> marks) {
        return Table.of("students", "Students", marks)
                .words("student", "student", mark -> mark.submission().student())
                .words("folder", "folder", mark -> mark.submission().folder())
                .words("result", "result", Mark::result)
                .words(
                        "cause",
                        "cause",
                        mark -> mark.result() == Mark.Result.PASSED
                                ? ""
                                : mark.finding().kind())
                .words(
                        "checks",
                        "checks",
                        mark -> String.join("; ", mark.checks().values()))
                .numbers("seeds", "seeds", mark -> mark.runs().size())
                .numbers(
                        "failedSeeds", "failed seeds", mark -> mark.failedRuns().size())
                .numbers(
                        "firstSeed",
                        "first failing seed",
                        mark -> mark.failedRuns().stream().findFirst().map(run -> RunReport.seed(run.seed())))
                .words("reason", "reason", mark -> mark.finding().observed() + ignoredSettings(mark))
                .numbers("openSeeds", "open seeds", Mark::openRuns)
                .numbers("seedsWithExit", "seeds with an error exit", Mark::runsWithExit)
                .words(
                        "needs",
                        "needs",
                        mark -> mark.need().map(need -> keys(need.variations())).orElse(""))
                .words("passesWithout", "passes without", mark -> mark.need().map(Mark.Need::passesWithout));
    }

    /// Adds the other columns of the class list.
    private static Table.Columns<Mark> withCells(Table.Columns<Mark> data, List<Mark> marks) {
        marks.stream()
                .flatMap(mark -> mark.submission().cells().keySet().stream())
                .distinct()
                .forEach(name -> data.words(
                        "cell " + name, name, mark -> mark.submission().cells().getOrDefault(name, "")));
        return data;
    }

    /// The report of a student. The seeds may be secret, so it names only those that have not passed.
    ///
    /// @param failure the sections about the failing scenario, if there is one
    public Document ofStudent(Mark mark, List<Section> failure) {
        List<Section> sections = new ArrayList<>();
        String observed = mark.result() == Mark.Result.PASSED
                ? mark.firstExit().orElse("")
                : mark.finding().observed();
        Score score = Score.of(mark, duties);
        if (!duties.isEmpty()) {
            sections.add(Duty.table(score.duties()));
        }
        if (!observed.isEmpty() && mark.finding().kind() != Mark.Kind.VARIED) {
            sections.add(new Paragraphs("reason", "Observed", ImmutableList.of(observed)));
        }
        if (mark.varied().isPresent()) {
            sections.add(varied(List.of(mark)));
        }
        sections.addAll(failure);
        String why = why(mark);
        return Document.of(
                        mark.submission().student() + ": " + scenario,
                        status(List.of(mark.result()), false),
                        (duties.isEmpty() ? "" : score + "; ")
                                + switch (mark.result()) {
                                    case PASSED ->
                                        "all checks passed with " + Numbers.counted(seeds.size(), "seed")
                                                + (why.isEmpty() ? "" : ", but a program " + why);
                                    case OPEN, FAILED -> why;
                                },
                        sections)
                .presented(GradeReport::openIfVacuous);
    }

    private static Presentation openIfVacuous(Presentation plain) {
        return plain.withVerdictWord(Status.VACUOUS, "open");
    }
}
