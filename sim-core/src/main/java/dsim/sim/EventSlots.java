package dsim.sim;

import java.util.Arrays;

/// The contents of pending events in parallel arrays, indexed by slot: 20 bytes an event. The slot freed last is reused
/// first, since it is still cached. The queue holds the times.
final class EventSlots {

    /// The kinds of scheduled events.
    enum Kind {
        FAULT,
        FAULT_END,
        START,
        ACTION,
        DELIVER,
        SEGMENT,
        /// The answer of a storage.
        STORED,
        /// The start of a node that has only sockets. Such nodes start in their order.
        LAUNCH,
        /// A step of sockets or of a program.
        TASK;

        private static final Kind[] ALL = values();

        /// Orders events of one instant: faults and starts, then arrivals, then timers (phase 2).
        int phase() {
            return this == DELIVER || this == SEGMENT || this == ACTION || this == STORED || this == TASK ? 1 : 0;
        }
    }

    private static final int KIND_BITS = 4;
    private static final int KIND_MASK = (1 << KIND_BITS) - 1;
    private static final int NODE_BITS = 28;
    private static final int NODE_MASK = (1 << NODE_BITS) - 1;
    private static final int INITIAL_SIZE = 64;
    private static final Object NOTHING = new Object();

    /// Two words per slot: the header, then the key. In a free slot, the first word is the next free slot.
    private long[] words = new long[2 * INITIAL_SIZE];

    private Object[] subjects = new Object[INITIAL_SIZE];

    /// The order of scheduling, if it is recorded.
    private long[] ranks = {};

    private final boolean isRanked;
    private long ranked;
    private int used;
    private int free = -1;

    /// No events.
    ///
    /// @param isRanked whether to record the order of scheduling, for [#rank]
    EventSlots(boolean isRanked) {
        this.isRanked = isRanked;
    }

    /// Stores an event, and returns its slot.
    ///
    /// @param node the index of the node where it happens
    /// @param source the index of the sending node, else the same as `node`
    /// @param subject the message, segment, node or fault
    /// @param key of a delivery, the id of the message; else a number that breaks ties
    int take(Kind kind, int node, int source, Object subject, long key) {
        int slot = free;
        if (slot >= 0) {
            free = (int) words[2 * slot];
        } else {
            slot = used++;
            if (slot == subjects.length) {
                grow();
            }
        }
        words[2 * slot] = (long) node << (NODE_BITS + KIND_BITS) | (long) source << KIND_BITS | kind.ordinal();
        words[2 * slot + 1] = key;
        subjects[slot] = subject;
        if (isRanked) {
            rank(slot, ranked++);
        }
        return slot;
    }

    private void grow() {
        int size = subjects.length + (subjects.length >> 1);
        words = Arrays.copyOf(words, 2 * size);
        subjects = Arrays.copyOf(subjects, size);
    }

    private void rank(int slot, long rank) {
        if (slot >= ranks.length) {
            ranks = Arrays.copyOf(ranks, subjects.length);
        }
        ranks[slot] = rank;
    }

    /// Frees a slot, and returns the subject of its event.
    Object release(int slot) {
        Object subject = subjects[slot];
        subjects[slot] = NOTHING;
        words[2 * slot] = free;
        free = slot;
        return subject;
    }

    /// Node, source and kind in one word.
    long header(int slot) {
        return words[2 * slot];
    }

    static Kind kind(long header) {
        return Kind.ALL[(int) header & KIND_MASK];
    }

    static boolean isDelivery(long header) {
        return (header & KIND_MASK) == Kind.DELIVER.ordinal();
    }

    static int node(long header) {
        return (int) (header >>> (NODE_BITS + KIND_BITS));
    }

    static int source(long header) {
        return (int) (header >>> KIND_BITS) & NODE_MASK;
    }

    long key(int slot) {
        return words[2 * slot + 1];
    }

    Object subject(int slot) {
        return subjects[slot];
    }

    /// The position of an event in the order of scheduling.
    long rank(int slot) {
        return ranks[slot];
    }

    /// Reads all of a slot. The result has no meaning.
    long prefetch(int slot) {
        return words[2 * slot] + words[2 * slot + 1] + (subjects[slot] == NOTHING ? 1 : 0);
    }
}
