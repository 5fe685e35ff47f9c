package dsim.scenarios.cli.option;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.reports.table.Cells;
import dsim.reports.table.DelimitedTable;
import dsim.reports.table.Separator;
import dsim.reports.table.TableException;
import dsim.reports.table.TableKind;
import dsim.reports.table.TableOptions;
import dsim.reports.table.TableRow;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The addresses in a table: in each row `HOST:PORT`, or a host and a port in two cells. A single row may have several.
///
/// @param lines each distinct address with its first line
/// @param summary what was read and what was left out
record AddressList(ImmutableMap<String, Integer> lines, String summary) {

    private static final String HOST = "(seed)?(ip|ipaddress|address|addr|host|hostname)";
    private static final String PORT = "(seed|tcp)?port(number)?";
    private static final Pattern ADDRESS = Pattern.compile("(?![0-9:T-]++$)\\S+:[0-9]++");
    private static final Pattern DOTTED_HOST =
            Pattern.compile("localhost|\\[\\S+]|(?![0-9]+\\.[0-9]+$)[\\w-]++\\.[\\w.-]++");
    private static final TableKind KIND = new TableKind(
            row -> !addresses(row).isEmpty() || row.has(DOTTED_HOST.asMatchPredicate()), HOST + "|" + PORT);

    /// Reads a table.
    ///
    /// @throws TableException if a row has no address, or several
    static AddressList parse(String text) {
        String joined = text.replaceAll(" {1,20}: {0,20}(?=[0-9])|: {1,20}(?=[0-9]++(?![.:-]))", ":");
        TableOptions options = new TableOptions(true, Optional.empty());
        TableKind kind = Splitter.on(CharMatcher.anyOf(" \t\r\n,;:\""))
                        .splitToStream(text)
                        .anyMatch(DOTTED_HOST.asMatchPredicate())
                ? new TableKind(row -> KIND.isData().test(row) && !isTitle(row), KIND.names(), KIND.advice())
                : KIND;
        DelimitedTable table = DelimitedTable.read(joined, kind, options);
        List<Integer> named =
                ImmutableList.copyOf(Iterables.concat(table.columnsNamed(HOST), table.columnsNamed(PORT)));
        if (named.size() != 2 || table.columnsNamed(PORT).size() != 1) {
            table = DelimitedTable.read(joined, kind, options, Separator.ANY);
            named = List.of();
        }
        Map<String, Integer> lines = new LinkedHashMap<>();
        int used = 0;
        for (TableRow row : named.isEmpty() ? table.raggedRows() : table.rows()) {
            List<String> found = named.isEmpty()
                    ? addresses(row)
                    : List.of(row.cell(named.get(0)) + ":" + Cells.whole(row.cell(named.get(1))));
            if (found.size() > 1 && table.sample().size() > 1) {
                throw new TableException(
                        row.line(),
                        "the address may be " + Cells.shown(found.get(0)) + " or " + Cells.shown(found.get(1))
                                + ": write one in each line, or name the columns host and port");
            } else if (found.isEmpty() || named.stream().map(row::cell).anyMatch(Cells::isMissing)) {
                throw new TableException(
                        row.line(), "expected HOST:PORT, found " + Cells.shown(String.join(" ", row.cells())));
            }
            int before = lines.size();
            found.forEach(address -> lines.putIfAbsent(address, row.line()));
            used += lines.size() > before ? 1 : 0;
        }
        return new AddressList(ImmutableMap.copyOf(lines), table.summary(named, used));
    }

    /// Whether a row is a title such as `Seeds 2026`. Above host names with dots, it is not read as a host and a port.
    private static boolean isTitle(TableRow row) {
        return row.width() == 2
                && row.cell(0).matches("[A-Z][a-z]+")
                && row.cell(1).matches("[0-9]{1,3}|20[0-9]{2}");
    }

    private static List<String> addresses(TableRow row) {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < row.cells().size(); i++) {
            String cell = row.cell(i);
            boolean isHost = DOTTED_HOST.matcher(cell).matches()
                    || (row.width() == 2 && !Cells.isNumber(cell) && !Cells.isMissing(cell));
            if (ADDRESS.matcher(cell).matches()) {
                found.add(cell);
            } else if (isHost && Cells.isDigits(Cells.whole(row.cell(i + 1)))) {
                found.add(cell + ":" + Cells.whole(row.cell(i + 1)));
            } else if (isHost && row.width() == 2 && Cells.isDigits(row.cell(i - 1))) {
                found.add(cell + ":" + row.cell(i - 1));
            }
        }
        return found;
    }
}
