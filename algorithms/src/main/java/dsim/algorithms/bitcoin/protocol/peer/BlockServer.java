package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Answers the requests that other peers send to a [BitcoinPeer]: for headers, for lists of blocks, and for blocks.
final class BlockServer {

    /// Limit for the total size of the blocks in one answer.
    private static final long ANSWER_BYTES_MAX = 16 << 20;

    /// Number of blocks below its tip that a pruned node keeps (BIP 159).
    private static final int KEPT_BY_PRUNED = 288;

    private final PeerConfig config;
    private final NodeProfile profile;
    private final BlockTree tree;
    private final Sessions sessions;

    BlockServer(PeerConfig config, BlockTree tree, Sessions sessions) {
        this.config = config;
        this.profile = config.family();
        this.tree = tree;
        this.sessions = sessions;
    }

    void onGetHeaders(Session session, GetHeaders get) {
        boolean isOld = !tree.network().hasTrivialWork();
        if (config.silentHeaders() || (isOld && !profile.answersHeadersWhileOld())) {
            return;
        }
        List<BlockHeader> headers = new ArrayList<>();
        if (get.locator().isEmpty()) {
            tree.block(get.stop()).map(Block::header).ifPresent(headers::add);
        } else {
            for (int height = first(get.locator()); height <= tree.height(); height++) {
                Hash256 hash = tree.hashAt(height);
                headers.add(tree.block(hash).orElseThrow().header());
                if (headers.size() == Headers.LIMIT || hash.equals(get.stop())) {
                    break;
                }
            }
        }
        session.send(new Headers(ImmutableList.copyOf(headers)));
    }

    void onGetBlocks(Session session, GetBlocks get) {
        List<InventoryItem> items = new ArrayList<>();
        for (int height = first(get.locator()); height <= tree.height(); height++) {
            Hash256 hash = tree.hashAt(height);
            items.add(InventoryItem.block(hash));
            if (items.size() == Inv.BLOCKS_LIMIT || hash.equals(get.stop())) {
                break;
            }
        }
        if (!items.isEmpty()) {
            session.send(new Inv(ImmutableList.copyOf(items)));
            session.lastListed = Optional.of(items.getLast().hash());
        }
    }

    void onGetData(Session session, List<InventoryItem> items) {
        List<InventoryItem> missing = new ArrayList<>();
        long bytes = 0;
        for (InventoryItem item : items) {
            Optional<Block> block = item.isBlock() ? tree.block(item.hash()) : Optional.empty();
            if (block.isPresent() && isPruned(item.hash())) {
                sessions.disconnect(session);
                return;
            } else if (block.isPresent()) {
                Block sent = item.hasWitness() ? block.get() : block.get().withoutWitness();
                bytes += sent.size();
                if (bytes > ANSWER_BYTES_MAX) {
                    break;
                }
                session.send(new BlockMessage(sent));
                announceNext(session, item.hash());
            } else if (!item.isBlock() || profile.sendsNotFoundForBlocks()) {
                missing.add(item);
            }
        }
        if (!missing.isEmpty()) {
            session.send(new NotFound(ImmutableList.copyOf(missing)));
        }
    }

    /// The height after the first block of a locator that is on the best chain.
    private int first(List<Hash256> locator) {
        return 1
                + locator.stream()
                        .flatMap(hash -> tree.heightOnBest(hash).stream())
                        .findFirst()
                        .orElse(0);
    }

    /// Announces the tip if `sent` was the last block of a list, because old clients then request the next list.
    private void announceNext(Session session, Hash256 sent) {
        if (session.lastListed.equals(Optional.of(sent)) && !sent.equals(tree.tip())) {
            session.lastListed = Optional.empty();
            session.send(new Inv(ImmutableList.of(InventoryItem.block(tree.tip()))));
        }
    }

    private boolean isPruned(Hash256 hash) {
        return config.pruned() && tree.heightOf(hash).orElse(0) < tree.height() - KEPT_BY_PRUNED;
    }
}
