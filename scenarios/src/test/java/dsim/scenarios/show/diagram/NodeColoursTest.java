package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.SimulatedRun;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One meaning has one colour, whichever state a run shows first.
class NodeColoursTest {

    private static final int GREEN = 2;

    private static Set<Integer> colours(String name, String beginningOfGroup) {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();
        Scenario scenario = new ScenarioReader(registry)
                .read(name + ".yaml", registry.scenarios(), Overrides.none())
                .orThrow();
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().narrating(scenario);
        return new SpaceTimeSection(recorder, new SimulatedRun(scenario, recorder).explain())
                .scene().looks.steps.stream()
                        .flatMap(List::stream)
                        .map(NodeStyles.Step::look)
                        .filter(look ->
                                look.colour() >= 0 && look.state().group().startsWith(beginningOfGroup))
                        .map(NodeStyles.Look::colour)
                        .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource({
        "bully-coordinator-collapses, is electing, 4",
        "gcd-birthday-election, is electing, 4",
        "raft-leader-crash, candidate, 4",
        "bully-coordinator-collapses, follows, 0",
        "gcd-birthday-election, follows, 0",
        "berkeley-lab, ahead, 3",
        "cristian-lab, ahead, 3",
        "berkeley-lab, behind, 4",
        "cristian-lab, behind, 4"
    })
    @Tag("proof")
    void aStateHasTheColourOfItsMeaning(String scenario, String group, int colour) {
        assertEquals(Set.of(colour), colours(scenario, group));
    }

    @Test
    void blocksDifferInColourButLeaveGreenToLeaders() {
        Set<Integer> colours = colours("bitcoin-side-branch", "");

        assertFalse(colours.size() < 2 || colours.contains(GREEN), colours::toString);
    }
}
