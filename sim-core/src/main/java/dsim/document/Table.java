package dsim.document;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// A section of a report with columns and rows.
///
/// @param key see [Section#key]; in JSON the section is a list with an object for each row
/// @param title see [Section#title]
/// @param columns at least one
/// @param leading number of columns, from the first on, that say what a row is about; they are repeated where a table
///     is too wide for plain text
/// @param rows each with a value for every column; immutable
public record Table(
        String key, String title, ImmutableList<Column> columns, int leading, List<ImmutableList<Value>> rows)
        implements Section {

    /// Checks the shape.
    ///
    /// @throws IllegalArgumentException if there is no column, or a row has more or fewer values than there are columns
    public Table {
        if (leading < 1 || leading > columns.size()) {
            throw new IllegalArgumentException(leading + " of " + columns.size() + " columns lead: at least 1 has to");
        }
        if (!(rows instanceof Deferred)) {
            checkWidths(columns, rows);
        }
    }

    private static void checkWidths(ImmutableList<Column> columns, List<ImmutableList<Value>> rows) {
        for (ImmutableList<Value> row : rows) {
            if (row.size() != columns.size()) {
                throw new IllegalArgumentException(row.size() + " values for " + columns.size() + " columns");
            }
        }
    }

    /// Rows whose list is made when it is first read.
    private static final class Deferred extends AbstractList<ImmutableList<Value>> {

        private final Supplier<List<ImmutableList<Value>>> rows;

        Deferred(Supplier<List<ImmutableList<Value>>> rows) {
            this.rows = Suppliers.memoize(rows::get);
        }

        @Override
        public ImmutableList<Value> get(int index) {
            return rows.get().get(index);
        }

        @Override
        public int size() {
            return rows.get().size();
        }
    }

    /// A table without rows, led by its first column.
    public static Builder titled(String key, String title, Column... columns) {
        return new Builder(key, title, ImmutableList.copyOf(columns));
    }

    /// A table with a row for each record, without columns yet. The records are read once, when the rows are computed.
    public static <R> Columns<R> of(String key, String title, Iterable<R> records) {
        return new Columns<>(key, title, records);
    }

    /// Collects the columns of a table. Each computes its values from the records, as objects that [Value#of(Object)]
    /// accepts.
    public static final class Columns<R> {

        private final String key;
        private final String title;
        private final Iterable<R> records;
        private final List<Column> columns = new ArrayList<>();
        private final List<Function<R, ?>> values = new ArrayList<>();
        private int leading = 1;

        private Columns(String key, String title, Iterable<R> records) {
            this.key = key;
            this.title = title;
            this.records = records;
        }

        public Columns<R> words(String column, String name, Function<R, ?> value) {
            return with(Column.words(column, name), value);
        }

        /// Adds a column of numbers without a unit.
        public Columns<R> numbers(String column, String name, Function<R, ?> value) {
            return with(Column.numbers(column, name, ""), value);
        }

        public Columns<R> with(Column column, Function<R, ?> value) {
            columns.add(column);
            values.add(value);
            return this;
        }

        /// Sets how many columns say what a row is about.
        public Columns<R> leading(int count) {
            leading = count;
            return this;
        }

        public Table build() {
            return new Table(
                    key,
                    title,
                    ImmutableList.copyOf(columns),
                    leading,
                    ImmutableList.copyOf(Iterables.transform(records, this::row)));
        }

        /// The table, which computes a row whenever it is read. For large tables that only some formats show.
        public Table deferred() {
            return new Table(
                    key,
                    title,
                    ImmutableList.copyOf(columns),
                    leading,
                    new Deferred(() -> Lists.transform(ImmutableList.copyOf(records), this::row)));
        }

        private ImmutableList<Value> row(R each) {
            return values.stream().map(value -> Value.of(value.apply(each))).collect(ImmutableList.toImmutableList());
        }
    }

    /// Collects the rows of a table.
    public static final class Builder {

        private final String key;
        private final String title;
        private final ImmutableList<Column> columns;
        private final ImmutableList.Builder<ImmutableList<Value>> rows = ImmutableList.builder();
        private int leading = 1;

        private Builder(String key, String title, ImmutableList<Column> columns) {
            this.key = key;
            this.title = title;
            this.columns = columns;
        }

        /// Sets how many columns say what a row is about.
        public Builder leading(int count) {
            leading = count;
            return this;
        }

        /// Adds a row of values, or of objects that [Value#of(Object)] accepts.
        public Builder row(Object... values) {
            rows.add(Arrays.stream(values).map(Value::of).collect(ImmutableList.toImmutableList()));
            return this;
        }

        public Table build() {
            return new Table(key, title, columns, leading, rows.build());
        }
    }
}
