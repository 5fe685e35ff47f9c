package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.check.Trigger;
import dsim.fault.FaultKind;
import dsim.scenarios.model.Scenario;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `after: KIND` recognises the faults of that kind, and no others. A new kind is tested by its example.
class FaultTriggerTest {

    /// The trigger `heal` is the end of any fault.
    private static final Set<FaultKind> TRIGGERS = EnumSet.complementOf(EnumSet.of(FaultKind.HEAL));

    @ParameterizedTest
    @EnumSource
    void recognisesTheExampleOfEachKind(FaultKind kind) {
        Scenario scenario =
                Scenario.parse("stop: {at: 20s}\nnodes: {p: {run: bully, count: 4}}\nfaults: [" + kind.example() + "]");
        Set<FaultKind> expected = EnumSet.noneOf(FaultKind.class);
        scenario.faults().entries().forEach(entry -> expected.add(entry.fault().kind()));
        expected.retainAll(TRIGGERS);
        if (kind == FaultKind.CRASH || kind == FaultKind.POWER_LOSS) {
            expected.add(FaultKind.CRASH); // a power loss is a crash too
            expected.add(FaultKind.RESTART); // at the end of the example's duration
        }

        Set<FaultKind> triggered = EnumSet.noneOf(FaultKind.class);
        ScenarioRun.of(
                scenario,
                event -> TRIGGERS.stream()
                        .filter(each -> new Trigger(each.toString()).isAt(event))
                        .forEach(triggered::add));

        assertEquals(expected, triggered);
    }
}
