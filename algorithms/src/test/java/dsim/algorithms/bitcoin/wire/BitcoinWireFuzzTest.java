package dsim.algorithms.bitcoin.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.code_intelligence.jazzer.junit.FuzzTest;
import dsim.actor.Address;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Arbitrary bytes give a message, or what is wrong with them, and nothing else; a block is written as it came. With {@code
 * JAZZER_FUZZ=1} in the environment new inputs are searched for.
 */
class BitcoinWireFuzzTest {

    private static final BitcoinWire WIRE = new BitcoinWire(BitcoinNetwork.MAIN);

    @FuzzTest(maxDuration = "5m")
    void decodesAnyStream(byte[] bytes) throws MalformedMessageException {
        ByteBuffer in = ByteBuffer.wrap(bytes);

        Optional<Decoded<BitcoinMessage>> received =
                WIRE.codec(Address.of("p1", 8333)).decode(in);

        assertTrue(received.isPresent() == (in.position() > 0));
    }

    @FuzzTest(maxDuration = "5m")
    void decodesAnyPayload(byte[] bytes) {
        for (String command : new String[] {"version", "headers", "inv", "getheaders", "reject", "tx", "block"}) {
            assertTrue(isReadOrRefused(command, bytes));
        }
    }

    private static boolean isReadOrRefused(String command, byte[] bytes) {
        try {
            return !(Payload.read(command, bytes) instanceof InvalidFrame);
        } catch (MalformedMessageException refused) {
            return true;
        }
    }

    @FuzzTest(maxDuration = "5m")
    void decodesAnyBlock(byte[] bytes) {
        Block block;
        try {
            block = RealBlocks.read(bytes);
        } catch (MalformedMessageException refused) {
            return;
        }
        assertArrayEquals(bytes, block.toBytes().toByteArray());
    }
}
