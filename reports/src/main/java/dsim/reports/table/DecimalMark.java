package dsim.reports.table;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// How numbers are written. The other mark, a blank or an apostrophe may separate thousands.
public enum DecimalMark {
    /// A decimal point, as in 1,234.5.
    POINT('.', ','),
    /// A decimal comma, as in 1.234,5.
    COMMA(',', '.');

    private static final int LENGTH_MAX = 400;

    private final char mark;
    private final String grouping;
    private final Pattern number;

    DecimalMark(char mark, char other) {
        this.mark = mark;
        grouping = other + " '\u2019\u00a0\u202f\u2009";
        String whole = "(?:[0-9]+|[1-9][0-9]{0,2}([" + grouping + "])[0-9]{3}(?:\\1[0-9]{3})*)";
        number = Pattern.compile("[+-]?(?:" + whole + "(?:[" + mark + "][0-9]*)?" + (mark == '.' ? "|[.][0-9]+" : "")
                + ")(?:[eE][+-]?[0-9]{1,3})?");
    }

    /// A number as Java reads it; empty if the cell is not a number with this mark.
    public Optional<String> plain(String cell) {
        if (cell.length() > LENGTH_MAX) {
            return Optional.empty();
        } else if (Cells.isDigits(cell)) {
            return Optional.of(cell);
        }
        return number.matcher(cell).matches()
                ? Optional.of(CharMatcher.anyOf(grouping).removeFrom(cell).replace(mark, '.'))
                : Optional.empty();
    }

    /// Finds the decimal mark of some columns from their first number that can be read in only one way.
    ///
    /// @throws TableException if all marks may as well separate thousands
    static DecimalMark of(DelimitedTable table, List<Integer> columns, String advice) {
        List<String> doubtful = new ArrayList<>();
        int line = 0;
        int whole = 0;
        for (TableRow row : table.rows()) {
            for (int column : columns) {
                String amount = Cells.amount(row.cell(column));
                Optional<String> point = POINT.plain(amount);
                Optional<String> comma = COMMA.plain(amount);
                if (point.isPresent() != comma.isPresent()) {
                    return point.isPresent() ? POINT : COMMA;
                } else if (!point.equals(comma)) {
                    line = doubtful.isEmpty() ? row.line() : line;
                    doubtful.add(amount);
                } else if (point.isPresent()) {
                    whole++;
                }
            }
        }
        if (doubtful.isEmpty() || isPoint(doubtful, table.separator(), whole > doubtful.size())) {
            return POINT;
        }
        String first = doubtful.getFirst();
        throw new TableException(
                line,
                Cells.shown(first) + " is " + POINT.plain(first).orElseThrow() + " with a decimal point, and "
                        + COMMA.plain(first).orElseThrow() + " with a decimal comma: " + advice);
    }

    /// Commas between cells go with decimal points, semicolons often do not, and a few marks among whole numbers
    /// suggest thousands.
    private static boolean isPoint(List<String> doubtful, Separator separator, boolean areMostWhole) {
        return doubtful.stream().anyMatch(amount -> amount.contains(","))
                ? separator == Separator.COMMA && areMostWhole
                : separator == Separator.COMMA || (separator != Separator.SEMICOLON && !areMostWhole);
    }
}
