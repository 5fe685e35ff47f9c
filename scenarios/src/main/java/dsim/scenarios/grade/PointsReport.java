package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import dsim.document.Column;
import dsim.document.Status;
import dsim.document.Table;
import dsim.scenarios.program.Duty;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The columns with the points of a class.
final class PointsReport {

    private final ImmutableList<Duty> duties;
    private final List<Mark> marks;
    private final Map<String, Score> byStudent = new HashMap<>();

    PointsReport(ImmutableList<Duty> duties, List<Mark> marks) {
        this.duties = duties;
        this.marks = marks;
    }

    private Score of(Mark mark) {
        return byStudent.computeIfAbsent(mark.submission().student(), _ -> Score.of(mark, duties));
    }

    /// The table for people.
    Table table(Function<Mark, Object> student) {
        Table.Columns<Mark> table = Table.of("", "Points", marks)
                .words("", "student", student)
                .numbers("", "points", mark -> Duty.shown(of(mark).points(Status.PASS)))
                .numbers("", "open", mark -> Duty.shown(of(mark).points(Status.VACUOUS)))
                .numbers("", "of", mark -> Duty.shown(of(mark).possible()));
        return DistinctNames.ofColumns(withRemarks(withDuties(table)).build());
    }

    /// Adds the columns for CSV and JSON, if there are duties.
    Table.Columns<Mark> addTo(Table.Columns<Mark> data) {
        return duties.isEmpty()
                ? data
                : withRemarks(withDuties(data.numbers(
                                        "points", "points", mark -> Duty.shown(of(mark).points(Status.PASS)))
                                .numbers(
                                        "openPoints",
                                        "open points",
                                        mark -> Duty.shown(of(mark).points(Status.VACUOUS)))
                                .numbers("possiblePoints", "possible points", mark -> Duty.shown(of(mark).possible())))
                        .words(
                                "withVariation",
                                "with a variation",
                                mark -> mark.varied().map(Mark.Varied::toString).orElse("")));
    }

    private Table.Columns<Mark> withDuties(Table.Columns<Mark> table) {
        DistinctNames names = new DistinctNames();
        for (Duty duty : duties) {
            table.numbers(
                    "duty " + names.add(duty.name()),
                    duty.name(),
                    mark -> of(mark).find(duty.id()).map(PointsReport::cell));
        }
        return table;
    }

    private Table.Columns<Mark> withRemarks(Table.Columns<Mark> table) {
        return marks.stream().allMatch(mark -> of(mark).unverified().isEmpty())
                ? table
                : table.with(Column.below("unverified", "unverified"), mark -> of(mark).unverified());
    }

    private static Object cell(Duty duty) {
        return switch (duty.status()) {
            case PASS -> Duty.shown(duty.points());
            case FAIL -> 0;
            default -> Mark.Result.OPEN;
        };
    }
}
