package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lists of block hashes from a peer, and the part of them that continues the known chain.
///
/// A peer answers `getblocks` with the same message by which it announces new blocks, and may put both into one. An
/// answer is either full, or the last part of the chain. Of lists that are not full, the first and the last block are
/// fetched: a hash at either end counts only if its block links to the hash before it.
final class BlockInventory {

    /// Longer lists are ignored: an answer with a few announcements is shorter.
    private static final int SIZE_MAX = 2 * Inv.BLOCKS_LIMIT;

    private static final int PENDING_MAX = 16;

    private final List<List<Hash256>> pending = new ArrayList<>();
    private final Map<Hash256, Hash256> previous = new HashMap<>();
    private final Set<Hash256> requested = new LinkedHashSet<>();

    void add(List<Hash256> hashes) {
        if (!hashes.isEmpty() && hashes.size() <= SIZE_MAX && pending.size() < PENDING_MAX) {
            pending.add(new ArrayList<>(hashes));
        }
    }

    /// Adds the header of a block. Returns whether the block was requested for this.
    boolean add(BlockHeader header) {
        Hash256 hash = header.hash();
        return requested.contains(hash) && previous.putIfAbsent(hash, header.previous()) == null;
    }

    /// Removes a list that continues the chain, and returns it; empty if there is none yet.
    ImmutableList<Hash256> next(Hash256 tip) {
        for (Iterator<List<Hash256>> lists = pending.iterator(); lists.hasNext(); ) {
            List<Hash256> list = lists.next();
            if (unknownEnd(list, tip).isEmpty()) {
                lists.remove();
                if (!list.isEmpty()) {
                    return ImmutableList.copyOf(list);
                }
            }
        }
        return ImmutableList.of();
    }

    /// The blocks that are needed to decide about pending lists. Each is returned once.
    ImmutableList<Hash256> toRequest(Hash256 tip) {
        return pending.stream()
                .flatMap(list -> unknownEnd(list, tip).stream())
                .filter(requested::add)
                .collect(ImmutableList.toImmutableList());
    }

    /// Removes hashes that do not link from both ends of a list. Returns the first hash whose block is needed for that.
    private Optional<Hash256> unknownEnd(List<Hash256> list, Hash256 tip) {
        while (!list.isEmpty() && list.size() != Inv.BLOCKS_LIMIT) {
            int last = list.size() - 1;
            Hash256 first = list.getFirst();
            Hash256 end = list.get(last);
            if (!previous.containsKey(first)) {
                return Optional.of(first);
            } else if (!tip.equals(previous.get(first))) {
                list.removeFirst();
            } else if (last == 0) {
                return Optional.empty();
            } else if (!previous.containsKey(end)) {
                return Optional.of(end);
            } else if (!list.get(last - 1).equals(previous.get(end))) {
                list.remove(last);
            } else {
                return Optional.empty();
            }
        }
        return Optional.empty();
    }
}
