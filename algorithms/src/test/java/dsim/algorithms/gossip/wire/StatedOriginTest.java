package dsim.algorithms.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.Gossip;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Peers of all dialects must agree on the origin and the number of a gossip message, so the text decides.
class StatedOriginTest {

    private static final Form FORM = new Form(Dialect.HANDOUT, "");

    @ParameterizedTest
    @CsvSource({
        "1700000000.5:peer1:6000:GOSSIP3, peer1, 6000, 3",
        "1700000000.5:peer2:7000:GOSSIP4, peer2, 7000, 4",
        "1700000000.5:peer1:6000:GOSSIP31, peer1, 6000, 31",
        "1700000000.5:peer1:3, peer1, 0, 3",
        "Liveness Request:1700000000.5:peer2, peer1, 6000, 3",
        "hello, peer1, 6000, 3",
        "'', peer1, 6000, 3"
    })
    void theTextDecidesIfItIsGossip(String text, String host, int port, int number) {
        Gossip received = new Gossip(FORM, text, Address.of("peer1", 6000), 3);

        assertEquals(
                new Gossip(FORM, text, Address.of(host, port), number),
                Dialect.HANDOUT.texts().asStated(received));
    }
}
