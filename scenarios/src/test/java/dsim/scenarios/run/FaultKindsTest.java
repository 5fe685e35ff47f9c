package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.Tolerance;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.Target;
import dsim.scenarios.compile.faults.Assumptions;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the rules that every kind of fault must follow and that the compiler cannot enforce. Each test uses the kind's
/// example.
///
/// To add a kind of fault, follow these steps. The compiler and these tests name what is missing.
///
/// 1. Add a constant to [FaultKind], with its effect and its wording, and a record to `Fault`. In `toleratedAs`, name
///    the existing kind whose tolerance it inherits. Elsewhere, ask a fault for a property instead of testing its type.
/// 2. Give the fault its syntax in `FaultsFormat`, and an example in scenario-format.md.
/// 3. If the fault affects links, let it return a `LinkFault`. If none fits, add one, and carry it out in `LinkFaults`,
///    which simulated and live runs share. A new effect on nodes needs code in `FaultInjector` and `PlanRunner`.
/// 4. To let `chaos` and `hunt` draw the fault, append it to `Chaos.Kind`. Do not add it to the default kinds, so that
///    old seeds keep their faults.
class FaultKindsTest {

    /// Bully's nodes probe their leader all the time, and p1 starts an election while the fault lasts.
    private static Scenario exampleOf(FaultKind kind) {
        String cause = kind == FaultKind.HEAL ? "{at: 4s, partition: [p1, p]}" : "{at: 1s, crash: p7}";
        return Scenario.parse(
                "stop: {at: 20s}\nnodes: {p: {run: bully, count: 7, params: {probe-every: 300ms}}}\nworkload: [{at: 5500ms, do: elect, node: p1}]\nfaults: ["
                        + cause + ", " + kind.example() + "]");
    }

    private static Fault faultOf(FaultKind kind) {
        return exampleOf(kind).faults().entries().getLast().fault();
    }

    @ParameterizedTest
    @EnumSource
    void isReadAsAFaultOfItsKind(FaultKind kind) {
        assertEquals(kind, faultOf(kind).kind());
    }

    @ParameterizedTest
    @EnumSource
    void hasAnEffectInARun(FaultKind kind) {
        List<FaultReport.Line> lines =
                ScenarioRun.evaluate(exampleOf(kind)).ledger().lines();

        assertTrue(
                lines.stream().anyMatch(line -> line.entry().fault().kind() == kind && line.affected() > 0),
                "no host carries out " + kind.example() + ". A new LinkFault needs its case in LinkFaults");
    }

    /// Released algorithms list the kinds up to REORDER, so any later kind has to inherit from one of these.
    @ParameterizedTest
    @EnumSource
    void isToleratedLikeAKindThatReleasedAlgorithmsCanList(FaultKind kind) {
        FaultKind inherited = kind.toleratedAs();
        Group group = exampleOf(kind).groups().getFirst();

        assertTrue(inherited.compareTo(FaultKind.REORDER) <= 0, "let toleratedAs name an existing kind for " + kind);
        assertTrue(new Assumptions(group, Tolerance.of(inherited)).tolerates(kind, List.of()));
        assertFalse(new Assumptions(group, Tolerance.of()).tolerates(kind, List.of()));
    }

    /// Reruns aim each fault at the nodes that the fault has hit.
    @ParameterizedTest
    @EnumSource
    void changesOnlyItsTargetsWhenItIsAimed(FaultKind kind) {
        Fault fault = faultOf(kind);
        List<Target> others = Lists.<Integer, Target>transform(
                        List.of(1, 2), i -> new Target.Nodes(ImmutableList.of(Address.of("q" + i, 1))))
                .subList(0, fault.targets().size());

        Fault aimed = fault.aimedAt(others);

        assertEquals(kind, aimed.kind());
        assertEquals(others, aimed.targets());
        if (kind != FaultKind.PARTITION) { // its example is a split, whose parts become blocks
            assertEquals(fault, aimed.aimedAt(fault.targets()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void isShownInTheManual(FaultKind kind) throws IOException {
        String manual = Files.readString(Path.of("docs/scenario-format.md"));

        assertTrue(
                manual.contains(kind + ": ") || manual.contains("[`" + kind + "`]"),
                "scenario-format.md has neither an example of '" + kind + "' nor a link to one");
    }
}
