package dsim.algorithms.raft;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.algorithms.raft.RaftObservation.SteppedDown;
import dsim.check.Condition;
import dsim.check.RoleTracker;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The conditions that a scenario can expect of Raft nodes. Figure 3 of the paper names them. */
final class RaftChecks {

    private RaftChecks() {}

    /** The live nodes that lead, in whatever term: the role {@code leader}, and the check {@code has-leader}. */
    static final class Leaders implements RoleTracker, Condition {

        private final Map<Address, Long> terms = new LinkedHashMap<>();

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof BecameLeader leader) {
                terms.put(event.node(), leader.term());
            } else if (event.subject() instanceof SteppedDown || event.kind() == TraceEvent.Kind.CRASH) {
                terms.remove(event.node());
            }
        }

        @Override
        public ImmutableList<Address> holders() {
            return ImmutableList.copyOf(terms.keySet());
        }

        @Override
        public boolean holds() {
            return terms.size() == 1;
        }

        @Override
        public ImmutableList<Address> involved() {
            return holders();
        }

        @Override
        public String explanation() {
            return terms.isEmpty()
                    ? "no node leads"
                    : "leading: " + terms.keySet().stream().map(Address::host).collect(Collectors.joining(", "));
        }
    }

    /** Election safety: at most one leader can be elected in a given term. */
    static Condition oneLeaderPerTerm() {
        Map<Long, Address> leaders = new HashMap<>();
        List<Address> rivals = new ArrayList<>();
        return Condition.until(
                        event -> {
                            if (!(event.subject() instanceof BecameLeader leader)) {
                                return Optional.empty();
                            }
                            Address first = leaders.computeIfAbsent(leader.term(), term -> event.node());
                            if (first.equals(event.node())) {
                                return Optional.empty();
                            }
                            rivals.add(first);
                            return Optional.of(first.host() + " and "
                                    + event.node().host() + " have both led term " + leader.term());
                        },
                        () -> "terms with a leader: " + leaders.size())
                .involving(() -> rivals);
    }

    /** State machine safety: no two nodes commit different entries at the same index. */
    static Condition logsAgree() {
        Map<Integer, Committed> entries = new HashMap<>();
        return Condition.until(
                event -> event.subject() instanceof Committed entry
                        ? Optional.ofNullable(entries.putIfAbsent(entry.index(), entry))
                                .filter(first -> !first.equals(entry))
                                .map(first -> event.node().host() + " committed '" + entry.command() + "' as entry "
                                        + entry.index() + ", which was '" + first.command() + "'")
                        : Optional.empty(),
                () -> "entries committed: " + entries.size());
    }
}
