package dsim.algorithms.gossip.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The neighbours of a peer, with their incarnations and unanswered liveness requests. Stored in arrays of about 20
/// bytes per neighbour: 10,000 peers that join by the top half have 50 million neighbours in all, 1 GB here and 4 GB in
/// hash maps.
final class Neighbours {

    private static final int SMALLEST = 4;
    private static final int NONE = -1;
    private static final int POSITION_BITS = 21;
    private static final int POSITION = (1 << POSITION_BITS) - 1;

    static final int MOST = POSITION - 1;

    private @Nullable Address[] addresses = new Address[SMALLEST];
    private long[] incarnations = new long[SMALLEST];
    private byte[] misses = new byte[SMALLEST];
    private int size;

    /// Hash table with open addressing: the position of each neighbour plus 1, and above it some bits of the address's
    /// key, so that most comparisons need no address.
    private int[] index = new int[2 * SMALLEST];

    int size() {
        return size;
    }

    Address address(int position) {
        return Objects.requireNonNull(addresses[position]);
    }

    PeerId id(int position) {
        return new PeerId(address(position), incarnations[position]);
    }

    /// The position of a neighbour; negative if the address is none.
    int positionOf(Address address) {
        return (index[slot(address)] & POSITION) - 1;
    }

    boolean contains(Address address) {
        return positionOf(address) != NONE;
    }

    long incarnation(int position) {
        return incarnations[position];
    }

    /// Adds a neighbour that is not in the list yet, and returns its position.
    int add(PeerId peer) {
        if (size == incarnations.length) {
            int more = size + (size >> 1);
            addresses = Arrays.copyOf(addresses, more);
            incarnations = Arrays.copyOf(incarnations, more);
            misses = Arrays.copyOf(misses, more);
        }
        addresses[size] = peer.address();
        incarnations[size] = peer.incarnation();
        misses[size] = 0;
        size++;
        if (2 * size > index.length) {
            index = new int[2 * index.length];
            for (int position = 0; position < size; position++) {
                enter(position);
            }
        } else {
            enter(size - 1);
        }
        return size - 1;
    }

    private void enter(int position) {
        Address address = address(position);
        index[slot(address)] = mark(address) | position + 1;
    }

    /// Removes a neighbour; the last one moves to its position.
    void remove(int position) {
        closeGap(slot(address(position)));
        int last = --size;
        if (position != last) {
            int slot = slot(address(last));
            addresses[position] = addresses[last];
            incarnations[position] = incarnations[last];
            misses[position] = misses[last];
            index[slot] = mark(address(position)) | position + 1;
        }
        addresses[last] = null;
    }

    /// Moves entries that the free slot would make unreachable.
    private void closeGap(int freed) {
        int gap = freed;
        int mask = index.length - 1;
        for (int at = gap + 1 & mask; index[at] != 0; at = at + 1 & mask) {
            int home = home(address((index[at] & POSITION) - 1));
            if ((at - home & mask) >= (at - gap & mask)) {
                index[gap] = index[at];
                gap = at;
            }
        }
        index[gap] = 0;
    }

    private int slot(Address address) {
        int mask = index.length - 1;
        int mark = mark(address);
        int at = home(address);
        while (index[at] != 0 && !isAt(index[at], mark, address)) {
            at = at + 1 & mask;
        }
        return at;
    }

    private boolean isAt(int entry, int mark, Address address) {
        return (entry & ~POSITION) == mark && address((entry & POSITION) - 1).equals(address);
    }

    private static int mark(Address address) {
        return (int) (address.key() >>> 40) << POSITION_BITS;
    }

    private int home(Address address) {
        return (int) (address.key() >>> 7) & index.length - 1;
    }

    /// Counts a liveness request to every neighbour.
    void countRequests() {
        for (int position = 0; position < size; position++) {
            misses[position]++;
        }
    }

    /// Resets the count of a neighbour that has answered.
    void countAnswer(int position) {
        misses[position] = 0;
    }

    /// The neighbours with at least this number of consecutive unanswered requests.
    ImmutableList<PeerId> unresponsive(int requests) {
        ImmutableList.Builder<PeerId> silent = ImmutableList.builder();
        for (int position = 0; position < size; position++) {
            if (misses[position] >= requests) {
                silent.add(id(position));
            }
        }
        return silent.build();
    }

    ImmutableList<PeerId> all() {
        ImmutableList.Builder<PeerId> all = ImmutableList.builderWithExpectedSize(size);
        for (int position = 0; position < size; position++) {
            all.add(id(position));
        }
        return all.build();
    }
}
