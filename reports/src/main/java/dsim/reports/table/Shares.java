package dsim.reports.table;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Recognizes a table of distinct degrees with their probabilities. No column of such a table is a sample, and the
/// number of nodes, on which the fit and its test depend, is lost.
final class Shares {

    private static final String DEGREES = "(node|peer|vertex|in|out)?degrees?|deg|degreek";
    private static final String NAMES =
            "(probabilit(y|ies)|fraction|share|proportion|percent|relativefreq).*|prob|p|pk|pmf|pdf|c?cdf";
    private static final String ADVICE =
            " But the fit needs the degrees or their counts: list the degree of each node, or give the number of nodes with each degree and add --counts";

    /// By how much rounded probabilities may miss a sum of 1.
    private static final double ROUNDING = 0.02;

    private Shares() {}

    /// Refuses a table whose numbers are only degrees and their shares.
    ///
    /// @param isChosen whether the user has named a column; the first column must then be headed as degrees, since it
    ///     may also be ids
    /// @throws TableException if the table is such a distribution
    static void refuse(DelimitedTable table, boolean isChosen) {
        // A column k may also number the rows, unless another heading such as P(k) names shares.
        ImmutableList<Integer> named =
                table.columnsNamed(table.columnsNamed(NAMES).isEmpty() ? DEGREES : DEGREES + "|k");
        int degrees = named.isEmpty() ? 0 : named.getFirst();
        List<Integer> numbers = table.columnsOf(cell -> Cells.isNumber(cell) || cell.endsWith("%"));
        List<Integer> others =
                numbers.stream().filter(column -> column != degrees).toList();
        if ((!named.isEmpty() || (!isChosen && !table.hasHeader()))
                && numbers.contains(degrees)
                && !others.isEmpty()
                && areDistinct(table, degrees)
                && others.stream().allMatch(column -> areShares(table, column))) {
            throw new TableException(
                    table.sample().getFirst().line(),
                    "the table gives a share for each degree." + ADVICE
                            + (named.isEmpty() ? ". If a column does list the values, choose it with --column N" : ""));
        }
    }

    private static boolean areDistinct(DelimitedTable table, int column) {
        Set<String> seen = new HashSet<>();
        return Iterables.all(table.raggedRows(), row -> seen.add(row.cell(column))) && seen.size() > 1;
    }

    /// Shares add up to 1. Plain fractions need not if their heading names them, since they may be cumulative or
    /// incomplete.
    private static boolean areShares(DelimitedTable table, int column) {
        double sum = 0;
        boolean hasFraction = false;
        for (TableRow row : table.raggedRows()) {
            String cell = row.cell(column);
            Double value =
                    Doubles.tryParse(cell.replace(',', '.').replace("%", "").strip());
            if (value != null) {
                sum += cell.endsWith("%") ? value / 100 : value;
                hasFraction |= value != StrictMath.rint(value);
            }
        }
        return StrictMath.abs(sum - 1) <= ROUNDING
                || (hasFraction && table.columnsNamed(NAMES).contains(column));
    }
}
