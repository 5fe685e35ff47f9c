package dsim.algorithms.chord.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import java.math.BigInteger;
import org.junit.jupiter.api.Test;

class IdSpaceTest {

    private static BigInteger id(long number) {
        return BigInteger.valueOf(number);
    }

    /** Keys of the course's CSV file, with digests that published programs compute. */
    @Test
    void matchesTheHashesOfPublishedPrograms() {
        assertEquals(
                new BigInteger("f13da84b50758ff71224bc056fdd83df007dff2f", 16),
                new IdSpace(160).hash("tomfarris/25138611948"));
        assertEquals(id(815), new IdSpace(10).hash("tomfarris/25138611948"));
        assertEquals(id(248), new IdSpace(10).hash("breezyreid/25239281951"));
        assertEquals(id(7), new IdSpace(3).hash("steveramsey/25237251970"));
    }

    /** The oracle is arithmetic modulo 8. Peers of a ring with more bits have identifiers outside the circle. */
    @Test
    void ordersPeersByTheirDistance() {
        Address address = Address.of("n", 1);
        for (int target = -1; target < 10; target++) {
            for (int one = -1; one < 10; one++) {
                for (int other = -1; other < 10; other++) {
                    int order = new IdSpace(3)
                            .closestTo(id(target))
                            .compare(new Peer(id(one), address), new Peer(id(other), address));

                    assertEquals(
                            Integer.signum(Math.floorMod(target - one, 8) - Math.floorMod(target - other, 8)),
                            Integer.signum(order),
                            one + " and " + other + " to " + target);
                }
            }
        }
    }

    /** Every arc of a circle of 8, against counting step by step. */
    @Test
    void decidesWhetherAnIdIsOnAnArc() {
        IdSpace space = new IdSpace(3);
        for (int from = 0; from < 8; from++) {
            for (int to = 0; to < 8; to++) {
                for (int x = 0; x < 8; x++) {
                    boolean isInside = from == to;
                    for (int step = from; step != to; step = (step + 1) % 8) {
                        isInside |= (step + 1) % 8 == x;
                    }
                    assertEquals(
                            isInside, space.isWithin(id(x), id(from), id(to)), x + " in (" + from + ", " + to + "]");
                }
            }
        }
        assertTrue(space.isBetween(id(3), id(1), id(1)));
        assertFalse(space.isBetween(id(1), id(1), id(1)));
    }
}
