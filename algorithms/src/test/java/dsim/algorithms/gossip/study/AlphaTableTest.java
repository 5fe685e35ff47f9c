package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Column;
import dsim.document.Table;
import dsim.document.Value;
import dsim.random.Seed;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The p-values in the tables of `measure alpha`.
class AlphaTableTest {

    /// No sample from a power law has such a gap between its degrees.
    private static final Tally GAPPED = Tally.ofCounts(Map.of(2.0, 730L, 3.0, 70L, 4.0, 70L, 20.0, 130L));

    /// If none of n samples fits as badly as the data, the test has only seen that p is below 1/n.
    @ParameterizedTest
    @CsvSource({"20, <0.05", "500, <0.002"})
    void showsABoundInsteadOfZero(int samples, String bound) {
        OverlayFits fits = OverlayFits.of(
                List.of(GAPPED), OverlayFits.Shape.OPEN, PowerLawStudy.Plan.discrete(samples, Seed.of(1)), true);
        List<QuotedAlpha> rows = List.of(new QuotedAlpha("own", fits, false, OptionalDouble.empty(), Optional.empty()));
        FitColumns<QuotedAlpha> columns = new FitColumns<>(row -> row, QuotedAlpha::shown);

        Table answer = AlphaTable.ofOwnOverlay(rows, columns);
        Table details = columns.pooled(Table.of("", "", rows)).build();

        assertEquals(new Value.Text(bound), pValueIn(answer));
        assertEquals(new Value.Text(bound), pValueIn(details));
    }

    private static Value pValueIn(Table table) {
        int column = table.columns().stream().map(Column::heading).toList().indexOf("p");
        return table.rows().getFirst().get(column);
    }
}
