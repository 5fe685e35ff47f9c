package dsim.algorithms.bitcoin.chain;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Range;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import org.junit.jupiter.api.Test;

class KnownBlocksTest {

    /// A node sends 2,000 headers at a time, and the client stops at the message that contains its block.
    @Test
    void areReachedByTheHeadersForEveryStudentId() {
        for (int height = 1; height < ClientConfig.HEIGHTS; height++) {
            Range<Integer> received = Range.closed(height, (height + 1999) / 2000 * 2000);

            assertTrue(KnownBlocks.HASHES.keySet().stream().anyMatch(received), received::toString);
        }
    }
}
