package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class RingTest {

    @Test
    void leavesDistantNodesAtTheirPlaces() {
        Ring ring = new Ring(List.of(0.1, 0.5));

        for (double turn : List.of(0.0, 0.1, 0.3, 0.5, 0.99)) {
            assertEquals(turn, ring.drawn(turn), 1e-12);
        }
    }

    @Test
    void movesCloseNodesApartAndKeepsTheOrderOfKeys() {
        Ring ring = new Ring(List.of(0.999, 0.001, 0.002, 0.5));

        assertTrue(ring.drawn(0.002) - ring.drawn(0.001) > 0.05);
        assertTrue(ring.drawn(0.001) + 1 - ring.drawn(0.999) > 0.05);
        for (int key = 1; key < 10_000; key++) {
            assertTrue(ring.drawn((key - 1) / 1e4) < ring.drawn(key / 1e4), "key " + key);
        }
    }
}
