package dsim.algorithms.election.report;

import dsim.actor.Address;
import dsim.algorithm.local.NodeResult;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Map;

/// Whom a node of an election takes for the leader.
public final class LeaderResult implements NodeResult {

    private final Map<Address, Object> identities;
    private List<String> belief = List.of();

    public LeaderResult(Map<Address, Object> identities) {
        this.identities = identities;
    }

    @Override
    public void on(TraceEvent event) {
        Object subject = event.subject();
        if (subject instanceof ElectionObservation.BecameLeader) {
            belief = List.of("considers itself the leader");
        } else if (subject instanceof ElectionObservation.AcceptedLeader accepted) {
            belief = List.of("follows " + nameOf(accepted.leader()));
        } else if (subject instanceof ElectionObservation) {
            belief = List.of("knows no leader");
        }
    }

    private String nameOf(ProcessId id) {
        return identities.entrySet().stream()
                .filter(entry -> entry.getValue().equals(id))
                .map(entry -> entry.getKey().host())
                .findFirst()
                .orElse("the member " + id);
    }

    @Override
    public List<String> clauses() {
        return belief;
    }
}
