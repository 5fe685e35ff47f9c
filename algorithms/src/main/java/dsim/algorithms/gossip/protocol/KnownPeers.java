package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The union of the lists of several seeds. If they differ in a degree the highest is used: a seed with a lower one has
/// not yet received all reports. Stored in arrays, because 10,000 newcomers read 50 million entries.
public final class KnownPeers {

    private static final int SMALLEST = 16;
    private static final int[] CLOSED = {};

    private @Nullable Address[] addresses = new Address[SMALLEST];
    private int[] degrees = new int[SMALLEST];
    private int size;

    /// Hash table with open addressing: the position of each address, plus 1.
    private int[] index = new int[2 * SMALLEST];

    /// Adds a list. Negative degrees are treated as 0.
    ///
    /// @throws IllegalStateException if peers have been removed
    @SuppressWarnings("ReferenceEquality") // CLOSED is a sentinel
    public void unite(ImmutableList<PeerEntry> list) {
        if (index == CLOSED) {
            throw new IllegalStateException("peers have been removed");
        }
        if (list.size() > degrees.length) {
            grow(Integer.highestOneBit(list.size() - 1) * 2);
        }
        list.forEach(each -> put(each.address(), Math.max(0, each.degree())));
    }

    /// Adds one peer, before any has been removed.
    public void put(Address address, int degree) {
        int slot = slot(address);
        if (index[slot] != 0) {
            int position = index[slot] - 1;
            degrees[position] = Math.max(degrees[position], degree);
            return;
        }
        if (size == degrees.length) {
            grow(2 * size);
            slot = slot(address);
        }
        addresses[size] = address;
        degrees[size] = degree;
        index[slot] = ++size;
    }

    /// Makes room for a number of peers, which is a power of two.
    private void grow(int capacity) {
        addresses = Arrays.copyOf(addresses, capacity);
        degrees = Arrays.copyOf(degrees, capacity);
        index = new int[2 * capacity];
        for (int position = 0; position < size; position++) {
            index[slot(address(position))] = position + 1;
        }
    }

    private int slot(Address address) {
        int mask = index.length - 1;
        int at = (int) (address.key() >>> 7) & mask;
        while (index[at] != 0 && !address(index[at] - 1).equals(address)) {
            at = at + 1 & mask;
        }
        return at;
    }

    public int size() {
        return size;
    }

    public Address address(int position) {
        return Objects.requireNonNull(addresses[position]);
    }

    public int degree(int position) {
        return degrees[position];
    }

    /// The degree of a peer by its rank, from 1 for the highest. Degrees are counted, unless they exceed the number of
    /// peers.
    int degreeOfRank(int rank) {
        int[] counts = new int[size + 1];
        for (int position = 0; position < size; position++) {
            counts[Math.min(size, degrees[position])]++;
        }
        if (counts[size] >= rank) {
            return Arrays.stream(degrees, 0, size).sorted().toArray()[size - rank];
        }
        int degree = size;
        for (int reaching = counts[size]; reaching < rank; reaching += counts[degree]) {
            degree--;
        }
        return degree;
    }

    /// Removes peers. No list can be added afterwards.
    ///
    /// @param positions distinct
    /// @return the removed peers, in the order of the positions given
    public ImmutableList<Address> take(int[] positions) {
        ImmutableList.Builder<Address> taken = ImmutableList.builderWithExpectedSize(positions.length);
        for (int position : positions) {
            taken.add(address(position));
        }
        int[] descending = positions.clone();
        Arrays.sort(descending);
        for (int i = descending.length - 1; i >= 0; i--) {
            size--;
            addresses[descending[i]] = addresses[size];
            degrees[descending[i]] = degrees[size];
            addresses[size] = null;
        }
        index = CLOSED;
        return taken.build();
    }
}
