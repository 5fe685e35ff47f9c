package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.study.SeedList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The reports of a class and of each of its students. */
public record GradeReport(String scenario, ImmutableList<Seed> seeds) {

    /**
     * The report of the class.
     *
     * @param students how many were to be graded; an interruption leaves fewer marks
     */
    public Document ofClass(List<Mark> marks, int students) {
        long passed = marks.stream().filter(Mark::hasPassed).count();
        List<Section> sections = new ArrayList<>();
        sections.add(Facts.of(
                "",
                "",
                new Facts.Fact("scenario", "", scenario),
                new Facts.Fact("seeds", "", seeds.size()),
                new Facts.Fact("passed", "", passed),
                new Facts.Fact("failed", "", marks.size() - passed)));
        sections.add(Table.of("", "Students", marks)
                .words("", "student", mark -> mark.submission().student())
                .words("", "result", Mark::hasPassed)
                .words("", "why", GradeReport::why)
                .with(Column.below("", "observed"), Mark::reason)
                .build());
        sections.add(answer(marks));
        return new Document(
                "Grades for " + scenario + ", seeds " + SeedList.range(seeds.get(0), seeds.size()),
                passed == marks.size() ? Status.PASS : Status.FAIL,
                passed + " of " + Numbers.counted(marks.size(), "student") + " passed"
                        + (marks.size() < students
                                ? "; interrupted before the other " + (students - marks.size())
                                : ""),
                ImmutableList.copyOf(sections),
                Optional.of(data(marks)),
                ImmutableList.of());
    }

    /** The short form lists only the students who failed. */
    private static Answer answer(List<Mark> marks) {
        List<Mark> failed = marks.stream().filter(mark -> !mark.hasPassed()).toList();
        boolean isLackedByAll =
                !marks.isEmpty() && marks.stream().allMatch(mark -> mark.kind() == Mark.Kind.MISSING_FILE);
        return Answer.of(
                        "A student passes if no check fails with any of the seeds.",
                        isLackedByAll
                                ? "Every folder lacks a file. If that program is yours, give its group the key"
                                        + " 'folder: .'."
                                : "")
                .showing(Table.of("", "Students who failed", failed)
                        .words("", "student", mark -> mark.submission().student())
                        .words("", "why", GradeReport::why)
                        .build());
    }

    private static String why(Mark mark) {
        return switch (mark.kind()) {
            case PASSED -> "";
            case FAILED_CHECK ->
                String.join(", ", mark.checks()) + " (" + mark.failedRuns().size() + " of "
                        + Numbers.counted(mark.runs().size(), "seed") + ")";
            default -> mark.kind().toString();
        };
    }

    private static Table data(List<Mark> marks) {
        return Table.of("students", "Students", marks)
                .words("student", "student", mark -> mark.submission().student())
                .words("folder", "folder", mark -> mark.submission().folder())
                .words("result", "result", mark -> mark.hasPassed() ? "passed" : "failed")
                .words(
                        "cause",
                        "cause",
                        mark -> mark.hasPassed() ? "" : mark.kind().toString())
                .words("checks", "checks", mark -> String.join("; ", mark.checks()))
                .numbers("seeds", "seeds", mark -> mark.runs().size())
                .numbers(
                        "failedSeeds", "failed seeds", mark -> mark.failedRuns().size())
                .numbers(
                        "firstSeed",
                        "first failing seed",
                        mark -> mark.failedRuns().isEmpty()
                                ? Value.NONE
                                : RunReport.seed(mark.failedRuns().get(0).seed()))
                .words("reason", "reason", Mark::reason)
                .build();
    }

    /**
     * The report of a student.
     *
     * @param failure the sections about the failing scenario, if there is one
     */
    public Document ofStudent(Mark mark, List<Section> failure) {
        List<Section> sections = new ArrayList<>();
        if (!mark.hasPassed()) {
            sections.add(new Paragraphs("reason", "Observed", ImmutableList.of(mark.reason())));
        }
        sections.addAll(failure);
        return Document.of(
                mark.submission().student() + ": " + scenario,
                mark.hasPassed() ? Status.PASS : Status.FAIL,
                mark.hasPassed()
                        ? "no check failed with seeds " + SeedList.range(seeds.get(0), seeds.size())
                        : why(mark),
                sections);
    }
}
