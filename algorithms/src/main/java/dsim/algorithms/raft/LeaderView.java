package dsim.algorithms.raft;

import dsim.actor.Address;
import dsim.algorithms.raft.RaftMessage.AppendEntries;
import dsim.algorithms.raft.RaftMessage.OfTerm;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Optional;

/// The term of one node, and the leader of that term. A follower does not report its leader, so this class reads it
/// from the messages.
final class LeaderView {

    private long term;
    private Optional<Address> leader = Optional.empty();

    long term() {
        return term;
    }

    /// The leader of the present term, if the node knows it.
    Optional<Address> leader() {
        return leader;
    }

    /// Takes an event of the node, and returns whether its leader has changed.
    boolean learn(TraceEvent event) {
        Optional<Address> before = leader;
        boolean isDelivery = event.kind() == Kind.DELIVER;
        if ((isDelivery || event.kind() == Kind.SEND)
                && event.subject() instanceof OfTerm message
                && message.term() > term) {
            term = message.term();
            leader = Optional.empty();
        }
        if (event.kind() == Kind.START) {
            leader = Optional.empty();
        } else if (event.subject() instanceof BecameLeader elected) {
            term = elected.term();
            leader = Optional.of(event.node());
        } else if (isDelivery && event.subject() instanceof AppendEntries entries && entries.term() == term) {
            leader = Optional.of(event.peer());
        }
        return !leader.equals(before);
    }
}
