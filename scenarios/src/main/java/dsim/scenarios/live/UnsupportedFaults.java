package dsim.scenarios.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.Comparator;

/** Finds the faults of a scenario that a live run cannot inject. */
public final class UnsupportedFaults {

    private UnsupportedFaults() {}

    /** An error at the line of each such fault. */
    public static ImmutableList<Diagnostic> in(ParseResult reading) {
        ImmutableList.Builder<Diagnostic> problems = ImmutableList.builder();
        ImmutableList<FaultSchedule.Entry> faults = reading.orThrow().faults().entries();
        for (int i = 0; i < faults.size(); i++) {
            FaultKind kind = faults.get(i).fault().kind();
            if (!PlanRunner.KINDS.contains(kind)) {
                problems.add(at(
                        placeOfFault(reading, i),
                        "can crash, restart and pause nodes, but cannot inject '" + kind + "'. Remove this fault"));
            } else if (faults.get(i).when().isPresent()) {
                problems.add(
                        at(placeOfFault(reading, i), "injects faults only at fixed times. Replace 'when' by 'at'"));
            } else if (!faults.get(i).waitForSend().isZero()) {
                problems.add(
                        at(placeOfFault(reading, i), "injects faults only at fixed times. Remove 'wait-for-send'"));
            }
        }
        if (reading.orThrow()
                .chaos()
                .filter(chaos ->
                        !chaos.kinds().stream().map(Chaos.Kind::faultKind).allMatch(PlanRunner.KINDS::contains))
                .isPresent()) {
            Tree chaos = reading.draft().orElseThrow().get("chaos").orElseThrow();
            problems.add(at(chaos.place(), "cannot inject all these random faults. Write 'kinds: [crash, pause]'"));
        }
        return problems.build();
    }

    /** The first value of a fault that the user has written. */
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
