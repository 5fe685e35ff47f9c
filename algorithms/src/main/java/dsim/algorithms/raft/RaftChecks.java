package dsim.algorithms.raft;

import dsim.actor.Address;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.check.Condition;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The conditions that a scenario can expect of Raft nodes. Figure 3 of the paper names them.
final class RaftChecks {

    private RaftChecks() {}

    /// Election safety: at most one leader can be elected in a given term.
    static Condition oneLeaderPerTerm() {
        Map<Long, TraceEvent> leaders = new HashMap<>();
        List<TraceEvent> rivals = new ArrayList<>();
        return Condition.until(
                        event -> {
                            if (!(event.subject() instanceof BecameLeader leader)) {
                                return Optional.empty();
                            }
                            TraceEvent first = leaders.computeIfAbsent(leader.term(), _ -> event.copy());
                            if (first.node().equals(event.node())) {
                                return Optional.empty();
                            }
                            rivals.add(first);
                            rivals.add(event.copy());
                            return Optional.of(first.node().host() + " and "
                                    + event.node().host() + " have both led term " + leader.term());
                        },
                        () -> Numbers.counted(leaders.size(), "term") + " had a leader")
                .onStateChanges()
                .involving(() -> rivals.stream().limit(1).map(TraceEvent::node).toList())
                .quoting(() -> rivals)
                .judging("term", leaders::size)
                .advising("Run until a majority of the nodes has elected a leader");
    }

    /// State machine safety: no two nodes commit different entries at the same index.
    static Condition logsAgree(List<Address> nodes) {
        CommitProgress progress = new CommitProgress(nodes);
        Map<Integer, TraceEvent> firstCommits = new HashMap<>();
        List<TraceEvent> conflict = new ArrayList<>();
        Set<Integer> compared = new HashSet<>();
        return Condition.until(
                        event -> {
                            progress.on(event);
                            if (!(event.subject() instanceof Committed entry)) {
                                return Optional.empty();
                            }
                            TraceEvent first = firstCommits.computeIfAbsent(entry.index(), _ -> event.copy());
                            if (!first.node().equals(event.node())) {
                                compared.add(entry.index());
                            }
                            if (first.subject().equals(entry)) {
                                return Optional.empty();
                            }
                            conflict.add(first);
                            conflict.add(event.copy());
                            return Optional.of(event.node().host() + " committed '" + entry.command() + "' as entry "
                                    + entry.index() + ", but " + first.node().host() + " had committed '"
                                    + ((Committed) first.subject()).command() + "'");
                        },
                        () -> agreement(compared.size(), progress))
                .onStateChanges()
                .quoting(() -> conflict)
                .judging("entry", compared::size)
                .advising("Send a request in 'workload' at a time when a majority of the nodes can reach each other");
    }

    private static String agreement(int entries, CommitProgress progress) {
        if (entries == 0) {
            return "no two nodes committed an entry, so there were no logs to compare";
        }
        return "the logs agree on " + Numbers.grouped(entries)
                + (entries == 1 ? " committed entry" : " committed entries") + progress.exceptionsAt(entries);
    }
}
