package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import dsim.document.Column.Layout;
import dsim.document.Command;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Prints a table as plain text. Long cells are wrapped. Columns that exceed the width are printed in further blocks
/// below, each of which repeats the leading columns.
final class TextTablePrinter {

    private static final int WORDS_MIN = 12;

    /// A word of up to this length is never broken. Longer ones are usually hashes or paths.
    private static final int WHOLE_WORD_MAX = 16;

    /// The same limit for the leading columns, which name the rows.
    private static final int WHOLE_NAME_MAX = 20;

    private static final String INDENT = "  ";
    private static final String BELOW = "          ";

    private final Table table;
    private final PlainText text;
    private final int[] widths;

    private final int room;
    private final int rowsMax;

    private TextTablePrinter(Table table, PlainText text, int rowsMax) {
        this.room = text.width() - INDENT.length();
        this.rowsMax = rowsMax;
        this.table = table;
        this.text = text;
        this.widths = widths();
    }

    /// Prints a table, without its middle if it has too many rows. One with a failure, such as the marks of a class, is
    /// whole.
    static void print(Table table, PlainText text, int rowsMax) {
        Table shown = shown(table);
        boolean hasFailure = shown.rows().stream().anyMatch(row -> row.contains(new Value.Check(false)));
        new TextTablePrinter(shown, text, hasFailure ? Integer.MAX_VALUE : rowsMax).print();
    }

    /// The table without columns that are for export only.
    static Table shown(Table table) {
        int[] kept = IntStream.range(0, table.columns().size())
                .filter(i -> !table.columns().get(i).name().isEmpty())
                .toArray();
        if (kept.length == table.columns().size()) {
            return table;
        }
        return new Table(
                table.key(),
                table.title(),
                chosen(table.columns(), kept),
                Math.max(1, (int)
                        IntStream.of(kept).filter(i -> i < table.leading()).count()),
                table.rows().stream().map(row -> chosen(row, kept)).collect(ImmutableList.toImmutableList()));
    }

    private static <T> ImmutableList<T> chosen(ImmutableList<T> list, int[] kept) {
        return IntStream.of(kept).mapToObj(list::get).collect(ImmutableList.toImmutableList());
    }

    private boolean isBelow(int column) {
        return table.columns().get(column).layout() == Layout.BELOW;
    }

    private void print() {
        int from = table.leading();
        do {
            List<Integer> block = block(from);
            row(
                    IntStream.range(0, widths.length)
                            .mapToObj(column -> Value.of(heading(column, block)))
                            .toList(),
                    block);
            int rows = table.rows().size();
            int omitted = Math.max(0, rows - rowsMax);
            int middle = (rows - omitted) / 2;
            table.rows().subList(0, middle).forEach(row -> row(row, block));
            if (omitted > 0) {
                text.line(INDENT + "... " + Numbers.counted(omitted, "more row") + " in the JSON output");
            }
            table.rows().subList(middle + omitted, rows).forEach(row -> row(row, block));
            from = block.isEmpty() ? widths.length : block.getLast() + 1;
            if (from < widths.length) {
                text.gap();
            }
        } while (from < widths.length);
    }

    /// A column has no heading if all its cells are printed below their rows.
    private String heading(int column, List<Integer> block) {
        boolean isEmpty = isBelow(column) && table.rows().stream().noneMatch(row -> fitsBeside(row, column, block));
        return isEmpty ? "" : table.columns().get(column).heading();
    }

    /// Whether a cell that may move below its row fits into the line of the row.
    private boolean fitsBeside(List<Value> cells, int column, List<Integer> block) {
        int width = block.stream()
                .filter(each -> !isBelow(each) || each <= column)
                .mapToInt(each -> INDENT.length()
                        + (isBelow(each) ? PlainText.size(ValueText.shown(cells.get(each))) : widths[each]))
                .sum();
        return width <= text.width();
    }

    /// The columns of a block: the leading columns and as many others as fit, at least one.
    private List<Integer> block(int from) {
        List<Integer> block = new ArrayList<>();
        int width = -INDENT.length();
        for (int i = 0; i < table.leading(); i++) {
            width += INDENT.length() + widths[i];
            block.add(i);
        }
        for (int i = from; i < widths.length; i++) {
            width += INDENT.length() + widths[i];
            if (i > from && width > room) {
                break;
            }
            block.add(i);
        }
        return block;
    }

    /// The widths of the columns. If the table is too wide, text columns are narrowed, the widest first.
    private int[] widths() {
        int[] needed = new int[table.columns().size()];
        int sum = -INDENT.length();
        for (int i = 0; i < needed.length; i++) {
            if (!isBelow(i)) {
                needed[i] = PlainText.size(table.columns().get(i).heading());
                for (ImmutableList<Value> row : table.rows()) {
                    needed[i] = Math.max(needed[i], PlainText.size(ValueText.shown(row.get(i))));
                }
                sum += INDENT.length() + needed[i];
            }
        }
        int[] least = IntStream.range(0, needed.length).map(this::leastWidth).toArray();
        while (sum > room) {
            int widest = -1;
            for (int i = 0; i < needed.length; i++) {
                boolean mayShrink = table.columns().get(i).layout() == Layout.LEFT && needed[i] > least[i];
                if (mayShrink && (widest < 0 || needed[i] > needed[widest])) {
                    widest = i;
                }
            }
            if (widest < 0) {
                return needed;
            }
            needed[widest]--;
            sum--;
        }
        return needed;
    }

    /// The width down to which a column of text may be narrowed.
    private int leastWidth(int column) {
        int least = WORDS_MIN;
        for (ImmutableList<Value> row : table.rows()) {
            if (row.get(column) instanceof Value.Text cell) {
                for (String word : PlainText.words(cell.text())) {
                    if (PlainText.size(word) <= (column < table.leading() ? WHOLE_NAME_MAX : WHOLE_WORD_MAX)) {
                        least = Math.max(least, PlainText.size(word));
                    }
                }
            }
        }
        return least;
    }

    private void row(List<Value> cells, List<Integer> block) {
        List<Integer> beside = block.stream().filter(column -> !isBelow(column)).toList();
        List<List<String>> wrapped = beside.stream()
                .map(column -> cut(ValueText.shown(cells.get(column)), widths[column]))
                .toList();
        int height = wrapped.stream().mapToInt(List::size).max().orElse(1);
        StringBuilder line = new StringBuilder();
        for (int y = 0; y < height; y++) {
            if (y > 0) {
                text.line(line.toString());
                line.setLength(0);
            }
            for (int x = 0; x < beside.size(); x++) {
                int column = beside.get(x);
                String part = y < wrapped.get(x).size() ? wrapped.get(x).get(y) : "";
                boolean isRight = table.columns().get(column).layout() == Layout.RIGHT;
                line.append(INDENT)
                        .append(
                                isRight
                                        ? PlainText.rightAligned(part, widths[column])
                                        : PlainText.padded(part, widths[column]));
            }
        }
        List<String> below = new ArrayList<>();
        for (int column : block) {
            if (isBelow(column)) {
                String cell = ValueText.shown(cells.get(column));
                if (fitsBeside(cells, column, block)) {
                    line.append(INDENT).append(cell);
                } else if (cells.get(column) instanceof Command) {
                    below.add(cell);
                } else if (!cell.isEmpty()) {
                    below.addAll(PlainText.wrapped(cell, text.width() - BELOW.length()));
                }
            }
        }
        text.line(line.toString());
        below.forEach(each -> text.line(BELOW + each));
    }

    /// Wraps a text between words, and within words that are wider than the column.
    private static List<String> cut(String words, int width) {
        List<String> lines = new ArrayList<>();
        for (String line : PlainText.wrapped(words, width)) {
            String rest = line;
            while (PlainText.size(rest) > width) {
                int end = rest.offsetByCodePoints(0, width);
                lines.add(rest.substring(0, end));
                rest = rest.substring(end);
            }
            lines.add(rest);
        }
        return lines;
    }
}
