package dsim.algorithms.bitcoin.live;

import dsim.algorithm.InputFile;
import dsim.algorithm.ProgressListener;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.BlockFile;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.report.BlockOptions;
import dsim.algorithms.bitcoin.report.BlockReport;
import dsim.codec.MalformedMessageException;
import dsim.document.Document;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// Reports on a block from a file.
public final class FileReport {

    /// The name of the blocks that dsim serves.
    private static final String SHIPPED = "shipped";

    private FileReport() {}

    /// Creates the report.
    ///
    /// @param file a block or a node's block file; {@value #SHIPPED} for the blocks that dsim serves
    /// @throws IllegalArgumentException if the file has no such block
    public static Document of(BlockOptions options, InputFile file, ProgressListener progress) {
        if (options.submit()) {
            throw new IllegalArgumentException("--submit requires a peer");
        }
        boolean isShipped = file.name().equals(SHIPPED);
        Optional<byte[]> key = isShipped ? Optional.empty() : file.sibling(BlockFile.KEY_FILE);
        byte[] content = isShipped ? shipped(options) : file.bytes();
        try {
            BlockFile blocks = BlockFile.of(BlockFile.decoded(content, key.orElse(new byte[0])));
            if (options.saveBlocks()) {
                return SavedBlocks.save(MainBlocks.verified(blocks));
            }
            FileChain chain = FileChain.of(blocks, options.network());
            int index = index(chain, options);
            return new BlockReport(
                            options,
                            List.of("--offline", file.name()),
                            chain.block(index),
                            chain.context(index, options.wantedHeight()))
                    .next(chain.next(index))
                    .document(progress);
        } catch (MalformedMessageException e) {
            throw new IllegalArgumentException(
                    e.getMessage()
                            + (key.isPresent() || !BlockFile.mayBeObfuscated(content)
                                    ? ""
                                    : "; a block file of a current node can be read only with the file "
                                            + BlockFile.KEY_FILE + " beside it"),
                    e);
        }
    }

    private static byte[] shipped(BlockOptions options) {
        int height = options.wantedHeight().orElse(options.index().orElse(0));
        ServedBlocks regtest =
                height > ServedBlocks.REGTEST.heightMax() ? ServedBlocks.REGTEST_EXTENDED : ServedBlocks.REGTEST;
        ServedBlocks served =
                options.network().equals(Optional.of(BitcoinNetwork.REGTEST)) ? regtest : ServedBlocks.MAIN;
        return BlockFile.bytes(served.network(), served.atLeastTo(Math.min(height, served.heightMax())));
    }

    private static int index(FileChain chain, BlockOptions options) throws MalformedMessageException {
        OptionalInt height = options.wantedHeight();
        int last = chain.size() - 1;
        if (options.index().isPresent() || last == 0) {
            int index = options.index().orElse(0);
            if (index > last) {
                throw new IllegalArgumentException("no block at index " + index + ", the last index is " + last);
            }
            OptionalInt known = chain.context(index, OptionalInt.empty()).height();
            if (height.isPresent() && known.isPresent() && !known.equals(height)) {
                throw new IllegalArgumentException(
                        "the block has height " + known.getAsInt() + ", not " + height.getAsInt());
            }
            return index;
        } else if (height.isEmpty()) {
            throw new IllegalArgumentException(
                    "contains " + chain.size() + " blocks: select one by --height N, --su-id ID or --index I");
        }
        return chain.indexOf(height.getAsInt())
                .orElseThrow(() -> new IllegalArgumentException("no block is known to have height " + height.getAsInt()
                        + chain.heights().asList().reversed().stream()
                                .findFirst()
                                .map(highest -> ", the highest one is " + highest)
                                .orElse("")
                        + "; --index I selects a block by its position"));
    }
}
