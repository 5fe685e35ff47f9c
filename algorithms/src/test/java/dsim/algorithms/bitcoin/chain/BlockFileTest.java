package dsim.algorithms.bitcoin.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.algorithms.bitcoin.RealBlocks;
import dsim.codec.MalformedMessageException;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockFileTest {
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 1 << 20})
    void endsAtTheZerosThatANodeHasReservedWithoutItsKey(int reserved) throws MalformedMessageException {
        byte[] plain = BlockFile.bytes(BitcoinNetwork.REGTEST, RealBlocks.segwitChain());
        byte[] key = HexFormat.of().parseHex("5ac3197e88d2a641");
        byte[] stored = new byte[plain.length + reserved];
        for (int i = 0; i < plain.length; i++) {
            stored[i] = (byte) (plain[i] ^ key[i % key.length]);
        }

        assertEquals(BlockFile.of(plain), BlockFile.of(BlockFile.decoded(stored, key)));
    }
}
