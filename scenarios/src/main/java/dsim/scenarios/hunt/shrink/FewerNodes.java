package dsim.scenarios.hunt.shrink;

import static dsim.scenarios.hunt.shrink.DraftEntries.WORKLOAD;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.shrink.ScenarioShrinker.Failing;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.Topology;
import dsim.scenarios.run.RunResult;

/// The step of shrinking that removes nodes and the requests of clients.
record FewerNodes(Candidates search) {

    void shrink() {
        if (mayRemoveParticipants()) {
            // A shape exists in every size. But a file's graph would fall apart, and then fail for that reason.
            if (search.best().result().scenario().network().topology() instanceof Topology.Shape) {
                removeNodes();
            }
            search.minimize(WORKLOAD);
            nameClients();
        }
    }

    private void removeNodes() {
        Failing all = search.best();
        Survivors survivors = new Survivors(search);
        ImmutableSet<String> names = ImmutableSet.copyOf(all.nodes());
        // A single actor has nobody to talk to, and only a calm run that passes shows that it can cope with that.
        int fewest = search.isCauseKnown() || all.original().hasPrograms() ? 1 : 2;
        ListMinimizer.minimal(
                all.nodes(),
                left -> left.size() >= fewest
                        && survivors.areAmong(left)
                        && failsWithFewerNodes(all.withoutNodes(
                                ImmutableSet.copyOf(Sets.difference(names, ImmutableSet.copyOf(left))))));
    }

    /// The scenario does not say which nodes and input an algorithm needs. Without a known cause, only a check that
    /// objects to what has happened, and not to what is missing, can do with less.
    private boolean mayRemoveParticipants() {
        RunResult result = search.best().result();
        return search.isCauseKnown()
                || result.thrown().isPresent()
                || search.best().failure().isOfSafety(result);
    }

    /// Without a known cause, each group remains.
    private boolean failsWithFewerNodes(ScenarioDraft candidate) {
        Scenario before = search.best().result().scenario();
        boolean isComplete = search.isCauseKnown()
                || before.groups().stream()
                        .allMatch(group -> candidate.get("nodes", group.name()).isPresent());
        return isComplete && search.fails(candidate);
    }

    /// Sends each request of a client to as few nodes as possible.
    private void nameClients() {
        for (int i = 0; i < search.best().draft().list(WORKLOAD).size(); i++) {
            String path = WORKLOAD + "[" + i + "].node";
            ScenarioDraft draft = search.best().draft();
            ImmutableList<Address> nodes =
                    search.best().result().scenario().workload().get(i).nodes();
            ListMinimizer.minimal(
                    nodes,
                    left -> !left.isEmpty()
                            && left.size() < nodes.size()
                            && search.fails(draft.with(path, DraftEntries.target(left))));
        }
    }
}
