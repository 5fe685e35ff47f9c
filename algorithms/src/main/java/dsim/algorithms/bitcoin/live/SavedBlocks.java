package dsim.algorithms.bitcoin.live;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockFile;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.codec.MalformedMessageException;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// `--save-blocks`: puts the first blocks of the main network into the user's cache.
final class SavedBlocks {

    /// Bounds what a peer can make this class keep. The blocks that are wanted have 1 MB.
    private static final int BYTES_MAX = 16 << 20;

    private final List<Block> received = new ArrayList<>();
    private long bytes;

    /// Keeps a block from a peer.
    void add(Block block) {
        bytes += block.size();
        if (bytes <= BYTES_MAX) {
            received.add(block);
        }
    }

    /// All first blocks by height; empty if one is missing or damaged.
    Optional<ImmutableList<Block>> verified() {
        try {
            return Optional.of(MainBlocks.verified(BlockFile.of(BlockFile.bytes(BitcoinNetwork.MAIN, received))))
                    .filter(chain -> chain.size() > MainBlocks.HEIGHT);
        } catch (MalformedMessageException _) {
            return Optional.empty();
        }
    }

    /// Saves verified blocks, and reports it.
    static Document save(ImmutableList<Block> chain) {
        return report(
                chain, " and saved", Facts.fact("file", MainBlocks.save(chain).toString()));
    }

    /// Reports verified blocks of a recording.
    static Document unsaved(ImmutableList<Block> chain) {
        return report(chain, "", Facts.fact("file", "none: a replay saves no blocks"));
    }

    private static Document report(ImmutableList<Block> chain, String outcome, Facts.Fact file) {
        int height = chain.size() - 1;
        return Document.of(
                "Blocks of Bitcoin's main network",
                Status.PASS,
                "the blocks 0 to " + height + " are verified" + outcome,
                List.of(Facts.topLevel(
                        Facts.fact("height", height),
                        Facts.fact("hash", chain.get(height).hash()),
                        file)));
    }
}
