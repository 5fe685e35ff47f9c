package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.reports.stats.Tally;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TupleNodesTest {

    /// NetworkX's write_adjlist lists each edge once, so the last node of a grid stands alone in its line.
    @Test
    void aTupleAloneInItsLineIsANodeAmongOtherTuples() {
        String grid = """
                (0, 0) (1, 0) (0, 1)
                (0, 1) (1, 1)
                (1, 0) (1, 1)
                (1, 1)
                """;

        GraphDegrees graph = new GraphFile("grid.adjlist", grid, Optional.empty())
                .read(false)
                .orElseThrow();

        Tally degrees = graph.tally();
        assertEquals(1, degrees.distinct());
        assertEquals(2, degrees.value(0));
        assertEquals(4, degrees.count(0));
        assertEquals(Optional.empty(), graph.doubt());
    }
}
