package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.Iterables;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Chaos;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Helps to tell a bug from a limit. Actors declare what they tolerate, so their failure names the broken assumptions.
/// dsim cannot know what a program promises, so its failure names the kinds of random faults that it needs.
public record Diagnosis(Optional<Chaos> chaos, ScenarioShrinker.Failing smallest) {

    private static final int CLAUSES_MAX = 2;

    /// The diagnosis of a shrunk failure. Without random faults, there is one only if a lost message excuses it.
    public static Optional<Diagnosis> of(Optional<Chaos> chaos, ScenarioShrinker.Failing smallest) {
        return Optional.of(new Diagnosis(chaos, smallest))
                .filter(it -> chaos.isPresent() || !it.broken().isEmpty());
    }

    /// Planned faults excuse nothing, because the scenario's author expects the algorithm to survive them.
    private ImmutableSetMultimap<String, String> broken() {
        return chaos.stream().allMatch(Chaos::keepsToAssumptions)
                ? BrokenAssumptions.byLoss(smallest.result(), smallest.failure())
                : BrokenAssumptions.of(smallest.result(), smallest.failure(), ImmutableSet.of());
    }

    /// The sentences for the short answer, and the same facts for JSON.
    public ImmutableList<Section> sections() {
        ImmutableSetMultimap<String, String> broken = broken();
        Map<String, ?> fields = ImmutableMap.of(
                "needs",
                needed().map(FaultKind::toString).toList(),
                "brokenAssumptions",
                broken.values().stream().distinct().toList());
        return ImmutableList.of(
                new Value.Fields(() -> fields).asSection(), Answer.of(broken.isEmpty() ? needs() : limit(broken)));
    }

    private static String limit(ImmutableSetMultimap<String, String> broken) {
        String algorithm = broken.keySet().asList().getFirst();
        return "This may be a limit rather than a bug: " + algorithm + " guarantees this check only if "
                + String.join(", and if ", Iterables.limit(broken.get(algorithm), CLAUSES_MAX)) + ".";
    }

    private String needs() {
        List<String> words = new ArrayList<>();
        for (FaultKind kind : needed().toList()) {
            remaining(kind)
                    .limit(1)
                    .forEach(fault ->
                            words.add(fault.entry().fault().kind().words().need()));
            if (kind.takesDown() && remaining(kind).anyMatch(this::endsBeforeFailure)) {
                words.add(FaultKind.RESTART.words().need());
            }
        }
        if (words.isEmpty() || !smallest.result().scenario().hasPrograms()) {
            return "";
        }
        return "This failure needs "
                + WordList.of(words.stream().distinct().toList())
                + (needed().count() > CLAUSES_MAX ? ". Some may only set the timing." : ".");
    }

    private boolean endsBeforeFailure(FaultReport.Line fault) {
        return fault.entry()
                .lasting()
                .filter(lasting -> fault.armedAtNanos().orElse(0) + lasting.toNanos()
                        <= smallest.failure().atNanos())
                .isPresent();
    }

    /// The kinds without which the failure went away, unless later steps have managed to remove them.
    private Stream<FaultKind> needed() {
        return smallest.needed().stream()
                .filter(kind -> remaining(kind).findAny().isPresent());
    }

    /// The remaining faults of a kind, including the faults of single messages that have replaced them.
    private Stream<FaultReport.Line> remaining(FaultKind kind) {
        return smallest.result().ledger().lines().stream().filter(fault -> {
            FaultKind now = fault.entry().fault().kind();
            return fault.affected() > 0
                    && (now.toleratedAs() == kind || (now == FaultKind.LOSE && kind.dropsMessages()));
        });
    }

    /// The kinds for a hunt among programs that looks past this failure; empty if no needed kind is known, or if no
    /// other kind is left.
    public ImmutableList<FaultKind> otherKinds() {
        return needed().limit(smallest.result().scenario().hasPrograms() ? 1 : 0)
                .flatMap(harshest -> chaos.stream()
                        .flatMap(random -> random.kinds().stream())
                        .map(Chaos.Kind::faultKind)
                        .filter(kind -> !mayReplace(kind, harshest)))
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether a kind of fault can do what the failure needs, so that the next hunt would only find this failure again.
    private boolean mayReplace(FaultKind kind, FaultKind needed) {
        boolean needsOnlyLoss = needed == FaultKind.LOSS
                || remaining(needed).allMatch(fault -> fault.entry().fault().kind() == FaultKind.LOSE);
        return kind == needed
                || (needed == FaultKind.CRASH && kind.takesDown())
                || (needed.cuts() && kind.cuts())
                || (needsOnlyLoss && kind.dropsMessages());
    }
}
