package dsim.algorithms.raft;

import com.google.common.base.Ascii;
import dsim.algorithm.local.NodeResult;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Whom a Raft node takes for the leader, and which entries it has committed.
final class RaftResult implements NodeResult {

    private static final int SHOWN_MAX = 8;
    private static final int COMMAND_LENGTH_MAX = 60;

    private final LeaderView view = new LeaderView();
    private final Deque<String> latestCommands = new ArrayDeque<>();
    private int committed;
    private boolean isLeader;

    @Override
    public void on(TraceEvent event) {
        if (view.learn(event)) {
            isLeader = view.leader().filter(event.node()::equals).isPresent();
        }
        if (event.subject() instanceof Committed entry) {
            committed = entry.index();
            latestCommands.addLast("'" + Ascii.truncate(entry.command(), COMMAND_LENGTH_MAX, "...") + "'");
            if (latestCommands.size() > SHOWN_MAX) {
                latestCommands.removeFirst();
            }
        }
    }

    @Override
    public List<String> clauses() {
        return List.of(leadership(), log());
    }

    private String leadership() {
        return view.leader()
                .map(leader -> (isLeader ? "leads" : "follows " + leader.host() + " in") + " term " + view.term())
                .orElse("knows no leader");
    }

    private String log() {
        if (committed == 0) {
            return "has committed no entry";
        }
        return "has committed " + Numbers.grouped(committed) + (committed == 1 ? " entry" : " entries")
                + (committed > SHOWN_MAX ? ", ending with " : ": ") + String.join(", ", latestCommands);
    }
}
