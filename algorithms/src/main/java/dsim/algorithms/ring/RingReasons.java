package dsim.algorithms.ring;

import dsim.algorithm.Deployment;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.report.ElectionAppearances;
import dsim.algorithms.election.report.ElectionReasons;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;

/// Explains the ring: the strongest id on the list of a lap wins, even if the lap has skipped a stronger node.
final class RingReasons extends ElectionReasons {

    /// The ids in the message that is being handled.
    private List<ProcessId> list = List.of();

    RingReasons(Deployment<?> run) {
        super(ElectionAppearances.onRing(run));
    }

    @Override
    protected Optional<Reason> follow(TraceEvent event, Joined member) {
        if (event.kind() == TraceEvent.Kind.DELIVER || event.subject() instanceof Joined) {
            list = idsIn(event.subject());
        }
        boolean hasDecided = event.subject() instanceof BecameLeader || event.subject() instanceof AcceptedLeader;
        return hasDecided ? list.stream().max(member.order()).map(winner -> reason(member, winner)) : Optional.empty();
    }

    private Reason reason(Joined member, ProcessId winner) {
        String ids = Numbers.counted(list.size(), "id");
        String because =
                "the ELECTION has collected a list of " + ids + ", and the " + strongest(member) + " is " + winner;
        return new Reason(winner, because, "on the list?", id -> list.contains(id) ? "yes" : "no");
    }

    private static List<ProcessId> idsIn(Object message) {
        if (message instanceof RingMessage.Election election) {
            return election.up();
        }
        return message instanceof RingMessage.Coordinator coordinator ? coordinator.up() : List.of();
    }
}
