package dsim.algorithms.bitcoin.chain;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Bytes;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.codec.MalformedMessageException;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BlockFileTest {

    private static final byte[] KEY = HexFormat.of().parseHex("5ac3197e88d2a641");
    private static final List<Block> BLOCKS = RealBlocks.segwitChain().subList(0, 3);
    private static final byte[] FIRST = BlockFile.bytes(BitcoinNetwork.REGTEST, BLOCKS.subList(0, 1));
    private static final byte[] REST = BlockFile.bytes(BitcoinNetwork.REGTEST, BLOCKS.subList(1, 3));

    private static byte[] obfuscated(byte[] plain) {
        byte[] stored = plain.clone();
        for (int i = 0; i < stored.length; i++) {
            stored[i] ^= KEY[i % KEY.length];
        }
        return stored;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 1 << 20})
    void endsAtTheZerosThatANodeHasReservedWithoutItsKey(int reserved) throws MalformedMessageException {
        byte[] plain = BlockFile.bytes(BitcoinNetwork.REGTEST, RealBlocks.segwitChain());
        byte[] stored = Arrays.copyOf(obfuscated(plain), plain.length + reserved);

        assertEquals(BlockFile.of(plain), BlockFile.of(BlockFile.decoded(stored, KEY)));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 8, 4099})
    void skipsZerosBetweenBlocks(int gap) throws MalformedMessageException {
        byte[] plain = Bytes.concat(FIRST, new byte[gap], REST, new byte[gap]);
        byte[] unwritten = obfuscated(plain);
        Arrays.fill(unwritten, FIRST.length, FIRST.length + gap, (byte) 0);

        for (byte[] file : List.of(plain, obfuscated(plain), unwritten)) {
            assertEquals(BLOCKS, BlockFile.of(BlockFile.decoded(file, KEY)).blocks());
        }
    }

    @Test
    void refusesAHalfWrittenBlock() {
        byte[] half = Arrays.copyOf(FIRST, FIRST.length / 2);

        for (byte[] plain : List.of(Bytes.concat(REST, new byte[8], half), Bytes.concat(half, new byte[8], REST))) {
            assertThrows(MalformedMessageException.class, () -> BlockFile.of(plain));
            assertThrows(
                    MalformedMessageException.class, () -> BlockFile.of(BlockFile.decoded(obfuscated(plain), KEY)));
        }
    }

    /// The reserved zeros fill the size that the block's frame states, so the other blocks can be found.
    @ParameterizedTest
    @ValueSource(ints = {4, 50, 100})
    void namesAHalfWrittenBlockBeforeReservedZeros(int written) throws MalformedMessageException {
        BlockFile file = BlockFile.of(Bytes.concat(REST, Arrays.copyOf(FIRST, 8 + written), new byte[4096], FIRST));

        MalformedMessageException refusal = assertThrows(MalformedMessageException.class, () -> file.block(2));

        assertTrue(String.valueOf(refusal.getMessage()).contains("at byte " + (REST.length + 8)), refusal::getMessage);
        assertEquals(BLOCKS.getFirst(), file.block(3));
    }

    @Test
    void suspectsObfuscationOnlyInALongBinaryFileWithoutAMagic() {
        assertTrue(BlockFile.mayBeObfuscated(obfuscated(FIRST)));
        assertFalse(BlockFile.mayBeObfuscated(FIRST));
        assertFalse(BlockFile.mayBeObfuscated(Arrays.copyOf(obfuscated(FIRST), 40)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM"})
    void suspectsNoObfuscationInAText(Charset charset) {
        String hex = HexFormat.of().formatHex(FIRST);

        assertFalse(BlockFile.mayBeObfuscated(hex.getBytes(charset)));
        assertFalse(BlockFile.mayBeObfuscated(("{\r\n\t\"hex\": \"" + hex + "\"}").getBytes(charset)));
    }
}
