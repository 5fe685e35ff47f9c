package dsim.algorithms.torrent.protocol;

import dsim.random.Rng;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// Tit for tat: decides which peers may download. Regular slots belong to the interested peers that send the most, one
/// more slot to an optimistic choice that rotates. A regular slot without such a peer is another optimistic one.
final class Choker {

    /// The number of periods after which the optimistic choice changes.
    private static final int ROUNDS = 3;

    private final int slots;
    private final Rng random;

    /// The order of optimistic choices, first to last.
    private final List<PeerConnection> rotation = new ArrayList<>();

    private int round;

    Choker(int slots, Rng random) {
        this.slots = slots;
        this.random = random;
    }

    /// Adds a connection at a random position of the rotation. The first position is three times as likely as any
    /// other.
    void add(PeerConnection connection) {
        int position = random.below(rotation.size() + 3) - 2;
        rotation.add(Math.max(0, position), connection);
    }

    void remove(PeerConnection connection) {
        rotation.remove(connection);
    }

    /// Begins a new period, and returns the peers that may download in it.
    Set<PeerConnection> rechoke(ToLongFunction<PeerConnection> rank, Predicate<PeerConnection> isSnubbing) {
        if (round++ % ROUNDS == 0) {
            rotate();
        }
        Set<PeerConnection> chosen = new LinkedHashSet<>();
        rotation.stream()
                .filter(each -> each.isInterested && !isSnubbing.test(each))
                .sorted(Comparator.comparingLong(rank).reversed())
                .limit(slots)
                .forEach(chosen::add);
        for (PeerConnection each : rotation) {
            if (chosen.size() > slots) {
                break;
            }
            if (each.isInterested) {
                chosen.add(each);
            }
        }
        return chosen;
    }

    /// Puts the first interested peer that is choked at the head.
    private void rotate() {
        for (int i = 0; i < rotation.size(); i++) {
            PeerConnection each = rotation.get(i);
            if (each.isInterested && each.amChoking) {
                Collections.rotate(rotation, -i);
                return;
            }
        }
    }

    /// The peer that gets a slot that is free during a period, if there is one.
    Optional<PeerConnection> nextForFreeSlot(ToLongFunction<PeerConnection> rank) {
        int used = 0;
        PeerConnection best = null;
        long bestRank = Long.MIN_VALUE;
        for (PeerConnection each : rotation) {
            if (each.isInterested && !each.amChoking) {
                used++;
            } else if (each.isInterested && (best == null || rank.applyAsLong(each) > bestRank)) {
                best = each;
                bestRank = rank.applyAsLong(each);
            }
        }
        return used > slots ? Optional.empty() : Optional.ofNullable(best);
    }
}
