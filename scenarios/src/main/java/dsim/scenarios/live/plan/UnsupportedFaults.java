package dsim.scenarios.live.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.fault.FaultKind;
import dsim.fault.FaultKind.Effect;
import dsim.fault.FaultSchedule;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Finds the faults of a scenario that a live run cannot inject.
public final class UnsupportedFaults {

    /// The effects on nodes that a live run can carry out.
    static final ImmutableSet<Effect> EFFECTS =
            ImmutableSet.of(Effect.STOPS_NODES, Effect.STARTS_NODES, Effect.FREEZES_NODES);

    private UnsupportedFaults() {}

    /// An error at the line of each such fault.
    public static ImmutableList<Diagnostic> in(ParseResult reading) {
        ImmutableList.Builder<Diagnostic> problems = ImmutableList.builder();
        ImmutableList<FaultSchedule.Entry> faults = reading.orThrow().faults().entries();
        for (int i = 0; i < faults.size(); i++) {
            Optional<String> obstacle = obstacle(faults.get(i), reading.orThrow());
            if (obstacle.isPresent()) {
                problems.add(at(placeOfFault(reading, i), obstacle.get()));
            }
        }
        List<Chaos.Kind> kinds = reading.orThrow().chaos().stream()
                .flatMap(chaos -> chaos.kinds().stream())
                .toList();
        List<FaultKind> impossible = kinds.stream()
                .map(Chaos.Kind::faultKind)
                .filter(kind -> obstacle(kind, reading.orThrow()).isPresent())
                .distinct()
                .toList();
        if (!impossible.isEmpty()) {
            Tree chaos = reading.draft().orElseThrow().get("chaos").orElseThrow();
            problems.add(at(
                    chaos.place(),
                    "cannot inject the random faults " + impossible
                            + ". List other kinds, as in 'kinds: [crash, pause]'"));
        }
        return problems.build();
    }

    /// The planned or drawn faults of a scenario that a live run cannot inject.
    public static ImmutableList<FaultSchedule.Entry> of(Scenario scenario) {
        return scenario.faults().entries().stream()
                .filter(entry -> obstacle(entry, scenario).isPresent())
                .collect(ImmutableList.toImmutableList());
    }

    /// The scenario without these faults.
    public static Scenario removedFrom(Scenario scenario) {
        List<FaultSchedule.Entry> faults = new ArrayList<>(scenario.faults().entries());
        return faults.removeAll(of(scenario))
                ? scenario.withFaults(new FaultSchedule(ImmutableList.copyOf(faults)))
                : scenario;
    }

    private static Optional<String> obstacle(FaultSchedule.Entry entry, Scenario scenario) {
        Optional<String> ofKind = obstacle(entry.fault().kind(), scenario);
        if (ofKind.isPresent()) {
            return Optional.of(ofKind.get() + ". Remove this fault");
        } else if (entry.when().isPresent()) {
            return Optional.of("injects faults only at fixed times. Replace 'when' by 'at'");
        } else if (!entry.waitForSend().isZero()) {
            return Optional.of("injects faults only at fixed times. Remove 'wait-for-send'");
        }
        return Optional.empty();
    }

    private static Optional<String> obstacle(FaultKind kind, Scenario scenario) {
        if (kind.scope() == FaultKind.Scope.NODES) {
            return EFFECTS.contains(kind.effect())
                    ? Optional.empty()
                    : Optional.of("can crash, restart and pause nodes, but cannot inject '" + kind + "'");
        }
        return scenario.groups().stream()
                .filter(LivePlan::usesTcp)
                .findFirst()
                .map(group -> "cannot inject '" + kind + "' into TCP, which the group " + group.name() + " uses");
    }

    /// The first value of a fault that the user has written.
    private static SourceRange placeOfFault(ParseResult reading, int position) {
        String path = "faults[" + position + "]";
        return Maps.filterKeys(reading.sources(), key -> key.startsWith(path)).values().stream()
                .min(Comparator.comparing(range -> range.origin().kind() == Source.Kind.DEFAULT))
                .orElseThrow();
    }

    private static Diagnostic at(SourceRange place, String limit) {
        return new Diagnostic(place, "a live run " + limit + ", or simulate the scenario with 'dsim run'.");
    }
}
