package dsim.scenarios.grade.roster;

import com.google.common.collect.ImmutableList;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.TableRow;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// The exports of learning platforms, which have many columns of numbers, and some rows that are no students.
enum Gradebook {
    CANVAS(ImmutableList.of("student", "id", "section|sisuserid|sisloginid"), ImmutableList.of("sisuserid", "id")),
    BLACKBOARD(
            ImmutableList.of("lastname", "firstname", "username", "studentid"),
            ImmutableList.of("studentid", "username")),
    MOODLE(ImmutableList.of("firstname|fullname|vorname", "idnum[bm]er"), ImmutableList.of("idnum[bm]er"));

    private final ImmutableList<String> header;
    private final ImmutableList<String> numbers;

    /// Describes an export by patterns for the names of its columns.
    ///
    /// @param header the columns that the export always has
    /// @param numbers the columns that may contain the student number, the best first
    Gradebook(ImmutableList<String> header, ImmutableList<String> numbers) {
        this.header = header;
        this.numbers = numbers;
    }

    static Optional<Gradebook> of(DelimitedTable table) {
        return Arrays.stream(values())
                .filter(book -> book.header.stream()
                        .noneMatch(name -> table.columnsNamed(name).isEmpty()))
                .findFirst();
    }

    /// The columns that may have the student number, the best first.
    List<Integer> numbers(DelimitedTable table) {
        return numbers.stream()
                .flatMap(name -> table.columnsNamed(name).stream())
                .toList();
    }

    /// Whether a row is a student, not the possible points, the posting policy, or the account with which a teacher
    /// previews.
    boolean isStudent(TableRow row) {
        return switch (this) {
            case CANVAS -> !row.cell(0).matches("|Points Possible|Student, Test|Test Student");
            case BLACKBOARD -> !row.has(cell -> cell.endsWith("_previewuser"));
            case MOODLE -> true;
        };
    }
}
