package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import dsim.document.Column;
import dsim.document.Table;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Numbers the repetitions of a name, as in `result #2`, because a script reads only one of two columns with the same
/// name.
final class DistinctNames {

    private final Set<String> taken = new HashSet<>();

    /// Returns the name, with a number if it was added before.
    String add(String name) {
        String free = name;
        for (int number = 2; !taken.add(free); number++) {
            free = name + " #" + number;
        }
        return free;
    }

    /// The table with distinct headings. Duties and cells, whose keys contain a space, give way to dsim's own columns.
    static Table ofColumns(Table table) {
        DistinctNames names = new DistinctNames();
        Predicate<Column> isTeachers = column -> column.key().contains(" ");
        table.columns().stream().filter(isTeachers.negate()).forEach(column -> names.add(column.name()));
        ImmutableList<Column> columns = table.columns().stream()
                .map(column ->
                        isTeachers.test(column) ? Column.numbers(column.key(), names.add(column.name()), "") : column)
                .collect(ImmutableList.toImmutableList());
        return new Table(table.key(), table.title(), columns, table.leading(), table.rows());
    }
}
