package dsim.scenarios.hunt;

import static dsim.scenarios.hunt.DraftEntries.WORKLOAD;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.Shrinker.Failing;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;

/** The step of shrinking that removes nodes and the requests of clients. */
record FewerNodes(Candidates search) {

    void shrink() {
        if (mayRemoveParticipants()) {
            removeNodes();
            search.minimize(WORKLOAD);
            nameClients();
        }
    }

    private void removeNodes() {
        Failing all = search.best();
        Survivors survivors = new Survivors(search);
        ImmutableSet<String> names = ImmutableSet.copyOf(all.nodes());
        Minimizer.minimal(
                all.nodes(),
                left -> !left.isEmpty()
                        && survivors.areAmong(left)
                        && failsWithFewerNodes(all.withoutNodes(
                                ImmutableSet.copyOf(Sets.difference(names, ImmutableSet.copyOf(left))))));
    }

    /**
     * The scenario does not say which nodes and input a program needs. Without a known cause, only a check that objects to what has
     * happened, and not to what is missing, can do with less.
     */
    private boolean mayRemoveParticipants() {
        RunResult result = search.best().result();
        return search.isCauseKnown()
                || !result.scenario().hasPrograms()
                || search.best().failure().claimIn(result).stream()
                        .anyMatch(claim ->
                                claim instanceof ExpectationSpec.Always || claim instanceof ExpectationSpec.History);
    }

    /** Without a known cause, each group of a scenario with programs remains. */
    private boolean failsWithFewerNodes(ScenarioDraft candidate) {
        Scenario before = search.best().result().scenario();
        boolean isComplete = search.isCauseKnown()
                || !before.hasPrograms()
                || before.groups().stream()
                        .allMatch(group -> candidate.get("nodes", group.name()).isPresent());
        return isComplete && search.fails(candidate);
    }

    /** Sends each request of a client to as few nodes as possible. */
    private void nameClients() {
        for (int i = 0; i < search.best().draft().list(WORKLOAD).size(); i++) {
            String path = WORKLOAD + "[" + i + "].node";
            ScenarioDraft draft = search.best().draft();
            ImmutableList<Address> nodes =
                    search.best().result().scenario().workload().get(i).nodes();
            Minimizer.minimal(
                    nodes,
                    left -> !left.isEmpty()
                            && left.size() < nodes.size()
                            && search.fails(draft.with(path, DraftEntries.target(left))));
        }
    }
}
