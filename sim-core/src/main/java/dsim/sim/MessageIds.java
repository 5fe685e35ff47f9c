package dsim.sim;

import dsim.actor.Address;
import dsim.random.Mix;

/// Assigns 64-bit ids to messages. An id depends on sender, receiver, time, the handler invocation at that time, and
/// how many messages this invocation has sent to the receiver before. So adding or removing other messages does not
/// change it.
final class MessageIds {

    /// Up to this many sends of an invocation, repeated receivers are found by searching the list.
    private static final int FEW = 32;

    /// Odd numbers without structure: the fractions of the square roots of 3, 5 and 7.
    private static final long INSTANT = 0xBB67AE8584CAA73BL;

    private static final long INVOCATION = 0x3C6EF372FE94F82BL;
    private static final long REPEAT = 0xA54FF53A5F1D36F1L;

    private final int nodes;

    /// Identifies the current handler invocation.
    private long invocation;

    private int sends;
    private int first;
    private final int[] recent = new int[FEW];

    /// A Bloom filter of [#recent]: the bit of each receiver's index modulo 64.
    private long seen;

    /// For each receiver, in invocations with many sends: the invocation for which [#counts] is valid, and the count.
    private int[] countedIn = new int[0];

    private int[] counts = new int[0];
    private int countings;

    MessageIds(int nodes) {
        this.nodes = nodes;
    }

    /// Begins a handler invocation: the following messages are sent by it.
    void beginInvocation(SimNode node, long now) {
        invocation = invocation(node, now);
        sends = 0;
    }

    private static long invocation(SimNode node, long now) {
        return now * INSTANT + node.nextInvocation(now) * INVOCATION;
    }

    /// The id of the next message of the current invocation.
    ///
    /// @param receiver the index of the receiver, or -1 if there is no such node
    long next(SimNode from, Address to, int receiver) {
        long repeats = receiver < 0 ? 0 : repeats(receiver);
        return Mix.finish(from.messageKey + to.key() + invocation + repeats * REPEAT);
    }

    /// The id of a message that a host sends outside handlers of its actor.
    static long ofHost(SimNode from, Address to, long now) {
        return Mix.finish(from.messageKey + to.key() + invocation(from, now));
    }

    private int repeats(int receiver) {
        if (sends == 0) {
            sends = 1;
            first = receiver;
            return 0;
        }
        return repeatsAfterFirst(receiver);
    }

    private int repeatsAfterFirst(int receiver) {
        if (sends == FEW) {
            countRecent();
        }
        if (sends >= FEW) {
            sends++;
            return count(receiver);
        }
        if (sends == 1) {
            seen = 1L << first;
            recent[0] = first;
        }
        int repeats = (seen & 1L << receiver) == 0 ? 0 : search(receiver);
        seen |= 1L << receiver;
        recent[sends++] = receiver;
        return repeats;
    }

    private int search(int receiver) {
        int found = 0;
        for (int i = 0; i < sends; i++) {
            if (recent[i] == receiver) {
                found++;
            }
        }
        return found;
    }

    private void countRecent() {
        if (counts.length == 0) {
            countedIn = new int[nodes];
            counts = new int[nodes];
        }
        countings++;
        for (int receiver : recent) {
            count(receiver);
        }
    }

    private int count(int receiver) {
        if (countedIn[receiver] != countings) {
            countedIn[receiver] = countings;
            counts[receiver] = 0;
        }
        return counts[receiver]++;
    }
}
