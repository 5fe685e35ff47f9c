package dsim.algorithms.election.history;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithms.election.history.SentType.Direction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Tells the reply to a [poll][LeaderPolls] from an announcement, if both have the same type. A leader replies once to
/// each poll that arrives. But a node may ignore polls until it has won. So a message is in doubt if it leaves later
/// than the poll arrived, unless its sender has led without dispute during all that time.
final class PollReplies {

    /// When the polls without a reply have arrived, by the direction that their replies will take.
    private final ListMultimap<Direction, Long> arrivals = ArrayListMultimap.create();

    /// When each node has announced itself, unless its lead has been disputed since.
    private final Map<Address, Long> leadsSinceNanos = new HashMap<>();

    private boolean isInDoubt;

    void onArrival(Direction poll, long nowNanos) {
        arrivals.put(poll.reversed(), nowNanos);
    }

    void onStart(Address node) {
        onDispute(node);
        arrivals.keySet().removeIf(reply -> reply.from().equals(node));
    }

    /// Notes that a node has sent or received an ELECTION, or has received an announcement.
    void onDispute(Address node) {
        leadsSinceNanos.remove(node);
    }

    void onAnnouncement(Address leader, long nowNanos) {
        leadsSinceNanos.putIfAbsent(leader, nowNanos);
    }

    /// Notes a message of another type that may be the reply to a poll.
    void onOtherReply(Direction direction) {
        if (arrivals.containsKey(direction)) {
            arrivals.get(direction).removeLast();
        }
    }

    /// Whether a message that is named like an announcement may be a reply. Call this once for each such message.
    boolean isReply(Direction direction, long nowNanos) {
        List<Long> open = arrivals.get(direction);
        if (open.isEmpty()) {
            return false;
        }
        isInDoubt |= open.removeLast() < leadsSinceNanos.getOrDefault(direction.from(), nowNanos);
        return true;
    }

    /// Whether a message that has passed for a reply may have been an announcement.
    boolean isInDoubt() {
        return isInDoubt;
    }

    void forgetEarlierElections() {
        isInDoubt = false;
    }
}
