package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.TrackerMessage.SwarmSize;
import dsim.random.Rng;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The peers of one torrent. The cost of each method does not depend on their number.
final class TrackedPeers {

    private static final int PEERS_MAX = 100_000;

    /// How many peers are drawn at most for each that is wanted, since some are not suitable.
    private static final int DRAWS = 4;

    private record Entry(Address peer, boolean isSeed, Duration expiresAt) {}

    private final Rng random;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<Address, Integer> positions = new HashMap<>();
    private int seeds;
    private int downloads;

    TrackedPeers(Rng random) {
        this.random = random;
    }

    /// Adds or updates a peer. Returns false if there are too many.
    boolean put(Address peer, boolean isSeed, Duration expiresAt) {
        Entry entry = new Entry(peer, isSeed, expiresAt);
        Integer position = positions.get(peer);
        if (position != null) {
            seeds += (isSeed ? 1 : 0) - (entries.get(position).isSeed ? 1 : 0);
            entries.set(position, entry);
            return true;
        }
        if (entries.size() >= PEERS_MAX) {
            return false;
        }
        seeds += isSeed ? 1 : 0;
        positions.put(peer, entries.size());
        return entries.add(entry);
    }

    /// Removes a peer, and moves the last entry to its position.
    void remove(Address peer) {
        Integer position = positions.remove(peer);
        if (position != null) {
            seeds -= entries.get(position).isSeed ? 1 : 0;
            Entry last = entries.removeLast();
            if (position < entries.size()) {
                entries.set(position, last);
                positions.put(last.peer, position);
            }
        }
    }

    /// Counts a peer that has received the last piece.
    void countDownload() {
        downloads++;
    }

    SwarmSize size(ByteString infoHash) {
        return new SwarmSize(infoHash, seeds, downloads, entries.size() - seeds);
    }

    /// Random peers.
    ///
    /// @param asking is not among them
    /// @param isSeed whether it has all pieces: then it gets no seeds
    ImmutableList<Address> sample(int wanted, Address asking, boolean isSeed, Duration now) {
        Set<Address> sample = new LinkedHashSet<>();
        List<Entry> drawn = entries.size() <= DRAWS * wanted ? random.shuffled(entries) : draw(DRAWS * wanted);
        for (Entry each : drawn) {
            if (sample.size() == wanted) {
                break;
            } else if (each.expiresAt.compareTo(now) < 0) {
                remove(each.peer);
            } else if (!each.peer.equals(asking) && !(isSeed && each.isSeed)) {
                sample.add(each.peer);
            }
        }
        return ImmutableList.copyOf(sample);
    }

    private List<Entry> draw(int count) {
        List<Entry> drawn = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            drawn.add(entries.get(random.below(entries.size())));
        }
        return drawn;
    }
}
