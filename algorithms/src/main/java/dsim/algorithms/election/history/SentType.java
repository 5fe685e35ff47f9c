package dsim.algorithms.election.history;

import com.google.common.base.Ascii;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A type of message in a run, with the evidence that [UncountedMessages] has about its part in an election.
final class SentType {

    record Direction(Address from, Address to) {

        Direction reversed() {
            return new Direction(to, from);
        }
    }

    /// The names that suggest each kind. A whole name must match, because `WHO_IS_LEADER` announces nothing.
    private static final ImmutableMap<String, String> LIKELY_NAMES = ImmutableMap.of(
            ElectionCost.ELECTION,
            "(START|BEGIN|CALL|INIT|INITIATE|NEW)?(LEADER|RING|BULLY|LCR)?ELECT(ION)?(REQUEST|START|TOKEN)?",
            ElectionCost.OK,
            "(ELECTION)?(OK|ANSWER|REPLY|RESPONSE|ALIVE)(ELECTION)?",
            ElectionCost.COORDINATOR,
            "(NEW|UPDATE|SET|IAM|IAMTHE|ANNOUNCE)?(LEADER|COORD|COORDINATOR)(ELECTED|ANNOUNCE|ANNOUNCEMENT|UPDATE)?"
                    + "|ELECTION(RESULT|WON)|WINNER|IWON|VICTORY|ELECTED|ANNOUNCEMENT");

    private final String name;
    private final Optional<String> kind;

    /// For each message, the type that its receiver had last sent to its sender.
    private final Multiset<SentType> requests = HashMultiset.create();

    /// The directions of its messages, at most once for each ELECTION in the other direction.
    private final Multiset<Direction> afterElections = HashMultiset.create();

    /// The directions of the messages that have no other request to reply to, also at most once for each ELECTION.
    private final Multiset<Direction> replies = HashMultiset.create();

    /// The directions of its messages in the counted period.
    private final Set<Direction> directions = new HashSet<>();

    private long count;
    private long lost;
    private boolean hasRepliedAtOnce;
    private boolean hasLateReply;

    SentType(String name, Optional<String> kind) {
        this.name = name;
        this.kind = kind;
    }

    /// Notes a message, and returns whether it replies to an ELECTION.
    ///
    /// @param request the receiver's last message to the sender, unless another message has replied to it
    /// @param elections how many ELECTIONs the receiver has sent to the sender
    boolean onSend(Direction direction, @Nullable SentType request, int elections) {
        count++;
        directions.add(direction);
        if (request != null) {
            requests.add(request);
            hasRepliedAtOnce |= request.is(ElectionCost.ELECTION);
        }
        if (afterElections.count(direction) < elections) {
            afterElections.add(direction);
        }
        boolean isReply =
                (request == null || request.is(ElectionCost.ELECTION)) && replies.count(direction) < elections;
        if (isReply) {
            replies.add(direction);
            hasLateReply |= request == null;
        }
        return isReply;
    }

    void onLost() {
        lost++;
    }

    String name() {
        return name;
    }

    long count() {
        return count;
    }

    Set<Direction> directions() {
        return directions;
    }

    boolean isUnknown() {
        return kind.isEmpty();
    }

    boolean is(String wanted) {
        return kind.isPresent() && kind.get().equals(wanted);
    }

    boolean isNamedLike(String wanted) {
        return Ascii.toUpperCase(name)
                .replaceAll("_|MESSAGE|MSG|^(HANDLE|SEND|RECEIVE)", "")
                .matches(LIKELY_NAMES.getOrDefault(wanted, ""));
    }

    /// Whether this type is mostly the first reply to another type.
    boolean answersAtOnce(SentType request) {
        long answers = requests.count(request);
        // A type such as HERE may also answer the probes of another unknown type.
        long toProbes = requests.elementSet().stream()
                .filter(other -> other.isUnknown() && !other.equals(this) && !other.equals(request))
                .mapToLong(requests::count)
                .sum();
        return isMost(answers, request.count)
                || (request.is(ElectionCost.ELECTION)
                        && 2 * answers > Math.max(request.count - request.lost, count - toProbes));
    }

    /// Whether this type answers ELECTIONs, although other messages, such as the winner's announcement, come first.
    boolean answersLater(long elections) {
        return (isOnlyAnswer() && !replies.isEmpty()) || (hasRepliedAtOnce && isMost(replies.size(), elections));
    }

    /// An ALIVE may also answer probes, so it only has to reply to most requests.
    private boolean isMost(long answers, long questions) {
        return 2 * answers > (isNamedLike(ElectionCost.OK) ? Math.min(count, questions) : count);
    }

    /// Whether each message of this type has an ELECTION of its own that it can answer.
    boolean isOnlyAnswer() {
        return afterElections.size() == count;
    }

    /// Whether another message has come between an ELECTION and a reply of this type.
    boolean hasLateReply() {
        return hasLateReply;
    }

    /// Whether a node has got this type from several of the peers that it had sent an ELECTION.
    boolean comesFromSeveralPeers() {
        Set<Address> askers = new HashSet<>();
        return !afterElections.elementSet().stream().allMatch(direction -> askers.add(direction.to()));
    }
}
