package dsim.reports.table;

import java.util.Optional;
import java.util.TreeSet;

/// Tells a histogram, such as `degree,count`, from a table with a row for each node, such as `source,count`. Both
/// tables have a column of counts, so the other column decides.
final class Histograms {

    private static final String VALUES =
            ".*(degree|grad|connections|links|neighbou?rs|size|length|value).*|(in|out)?(deg|k)(in|out)?|x";
    private static final String PORTS = "(.*(tcp|udp|src|dst|source|peer|node))?port(no|nr|number)?";

    private static final int MANY_ROWS = 20;
    private static final double NEARLY_FILLED = 0.75;
    private static final int PORT_MIN = 1024;
    private static final int PORT_MAX = 65_535;

    private Histograms() {}

    /// A warning that the table may not be a histogram; empty if the name of the column says that it holds values.
    ///
    /// @throws TableException if the supposed values look like the names of nodes
    static Optional<String> doubt(DelimitedTable table, int value, int count) {
        if (table.columnsNamed(VALUES).contains(value)) {
            return Optional.empty();
        }
        String values = Cells.shown(table.name(value));
        String counts = Cells.shown(table.name(count));
        String readings = "If each row is one node, and " + counts + " is its value, give --column " + (count + 1)
                + ". If " + counts + " says how often each value of " + values + " occurs, give --counts";
        if (table.columnsNamed(PORTS).contains(value) || namesNodes(table, value)) {
            throw new TableException(
                    table.header().orElseThrow().line(),
                    values + " seems to name the nodes, so the table has two readings. " + readings);
        }
        return Optional.of("dsim reads the table as a histogram of " + values + ". " + readings);
    }

    /// Whether a column consists of ports, or of many whole numbers that nearly fill their range.
    private static boolean namesNodes(DelimitedTable table, int column) {
        TreeSet<Double> numbers = new TreeSet<>();
        for (TableRow row : table.raggedRows()) {
            String cell = Cells.whole(row.cell(column));
            if (Cells.isDigits(cell)) {
                numbers.add(Double.parseDouble(cell));
            } else if (Cells.isNumber(cell)) {
                return false;
            }
        }
        if (numbers.isEmpty()) {
            return false;
        }
        boolean arePorts = numbers.first() >= PORT_MIN && numbers.last() <= PORT_MAX;
        double range = numbers.last() - numbers.first() + 1;
        return arePorts || (numbers.size() >= MANY_ROWS && numbers.size() >= NEARLY_FILLED * range);
    }
}
