package dsim.algorithms.election.history;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithms.election.history.SentType.Direction;
import java.util.List;

/// Tells the reply to a [poll][LeaderPolls] from an announcement, if both have the same type. A reply leaves at the
/// moment at which its poll arrives. A later message is in doubt, because a node may ignore polls until it has won.
final class PollReplies {

    /// When the polls without a reply have arrived, by the direction that their replies will take.
    private final ListMultimap<Direction, Long> arrivals = ArrayListMultimap.create();

    private boolean isInDoubt;

    void onArrival(Direction poll, long nowNanos) {
        arrivals.put(poll.reversed(), nowNanos);
    }

    void onStart(Address node) {
        arrivals.keySet().removeIf(reply -> reply.from().equals(node));
    }

    /// Notes a message of an unknown type, which may be the reply to a poll.
    void onUnknown(Direction direction) {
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
        isInDoubt |= open.removeLast() < nowNanos;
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
