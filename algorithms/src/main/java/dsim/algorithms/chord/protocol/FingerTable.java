package dsim.algorithms.chord.protocol;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// The finger table of a [ChordMember]. Finger k, counted from 0, is the owner of the member's identifier + 2^k. Where
/// that owner is unknown, the finger is the member itself.
final class FingerTable {

    private final Peer self;
    private final IdSpace space;
    private final Peer[] fingers;

    FingerTable(Peer self, IdSpace space) {
        this.self = self;
        this.space = space;
        this.fingers = new Peer[space.bits()];
        Arrays.fill(fingers, self);
    }

    int size() {
        return fingers.length;
    }

    /// The identifier whose owner is finger k.
    BigInteger start(int k) {
        return space.fingerStart(self.id(), k);
    }

    void set(int k, Peer owner) {
        fingers[k] = owner;
    }

    /// The fingers between the member and an identifier, from the highest finger down, and each peer only once.
    ImmutableList<Peer> preceding(BigInteger id, int limit) {
        List<Peer> preceding = new ArrayList<>();
        int highest = countUpTo(id) - 1;
        for (int k = highest; k >= 0 && preceding.size() < limit; k--) {
            Peer finger = fingers[k];
            boolean isRepeated = k < highest && finger.equals(fingers[k + 1]);
            if (!isRepeated && space.isBetween(finger.id(), self.id(), id) && !preceding.contains(finger)) {
                preceding.add(finger);
            }
        }
        return ImmutableList.copyOf(preceding);
    }

    /// Sets the near fingers, which start at or before the successor, and returns their number.
    int setNearFingers(Peer successor) {
        int count = Math.min(countUpTo(successor.id()), fingers.length);
        Arrays.fill(fingers, 0, count, successor);
        return count;
    }

    /// Sets all fingers to their true owners.
    ///
    /// @param ring all members, in the order of their identifiers
    void setAll(ImmutableList<Peer> ring) {
        for (int k = setNearFingers(space.owner(start(0), ring)); k < fingers.length; k++) {
            fingers[k] = space.owner(start(k), ring);
        }
    }

    void remove(Peer peer) {
        Arrays.setAll(fingers, k -> fingers[k].equals(peer) ? self : fingers[k]);
    }

    void clear() {
        Arrays.fill(fingers, self);
    }

    /// The known fingers, from the lowest finger up. A run of equal fingers appears once.
    ImmutableList<Peer> others() {
        List<Peer> others = new ArrayList<>();
        for (Peer finger : fingers) {
            if (!finger.equals(self) && !finger.equals(Iterables.getLast(others, self))) {
                others.add(finger);
            }
        }
        return ImmutableList.copyOf(others);
    }

    /// The number of fingers that start after the member, and at or before an identifier.
    private int countUpTo(BigInteger id) {
        return space.distance(self.id(), id).bitLength();
    }
}
