package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithm.MetricDefinition;
import dsim.check.Basis;
import dsim.check.Basis.Period;
import dsim.check.Doubt;
import dsim.check.Measurement;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.WatchRule;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The doubts of a run. This class alone decides what follows from them, for every command:
/// - A number that rests on a doubt has no value.
/// - A pass that rests on a doubt is vacuous.
/// - A failure stands, unless dsim may have misread or delayed what shows it. A program's own exit never excuses
///   a failure.
public record Doubts(ImmutableList<Doubt> all) {

    private static final ImmutableSet<Basis> OF_HISTORY =
            ImmutableSet.of(WatchRule.Key.BEGIN, WatchRule.Key.END, WatchRule.Key.FAIL);

    /// The doubt that withholds the numbers and conclusions which rest on some evidence. An exit withholds none,
    /// because they describe the run with that exit.
    public Optional<Doubt> withholding(Collection<? extends Basis> evidence) {
        return all.stream()
                .filter(doubt -> doubt.kind() != Doubt.Kind.EXIT && doubt.concerns(evidence))
                .findFirst();
    }

    /// The state of a metric, or the doubt in its place.
    public Measurement qualified(MetricDefinition metric, Measurement measured) {
        return withholding(metric.restsOn()).map(measured::withheld).orElse(measured);
    }

    /// The doubt that keeps a run from passing, whatever its checks say.
    public Optional<Doubt> aboutWholeRun() {
        return withholding(List.of(Basis.Common.WHOLE_RUN));
    }

    /// The status of a run, which is no pass if the whole run is in doubt.
    public Status qualified(Status status) {
        return status == Status.PASS && aboutWholeRun().isPresent() ? Status.VACUOUS : status;
    }

    /// Returns the doubt that leaves a check undecided, given whether the check holds on the evidence that dsim has.
    public Optional<Doubt> affecting(ExpectationSpec claim, boolean holds) {
        boolean isOpen = holds && kind(claim).needsEverything();
        return claim.limitedMetric()
                .flatMap(metric -> withholding(metric.restsOn()))
                .or(() -> all.stream()
                        .filter(doubt -> (isOpen || doubt.kind() == Doubt.Kind.MISLEADING) && restsOn(claim, doubt))
                        .findFirst());
    }

    public Verdict qualified(ExpectationSpec claim, Verdict verdict) {
        return qualified(claim, Optional.empty(), verdict);
    }

    /// The verdict that remains of a check.
    ///
    /// @param grace the [grace][dsim.check.Condition#grace] of its condition
    Verdict qualified(ExpectationSpec claim, Optional<Duration> grace, Verdict verdict) {
        if (!verdict.holds() && exceedsLimitAnyway(claim)) {
            return reworded(
                    verdict, false, verdict.node(), verdict.explanation() + ", even without the part that is in doubt");
        }
        return affecting(claim, verdict.holds())
                .or(() -> missedDeadline(claim, grace, verdict).flatMap(this::delayIn))
                .map(doubt -> vacuous(verdict, doubt))
                .orElse(verdict);
    }

    /// Whether a claim only limits a number from above, which its doubts could only raise.
    private boolean exceedsLimitAnyway(ExpectationSpec claim) {
        if (!claim.isUpperLimit() || claim.isLowerLimit()) {
            return false;
        }
        List<Doubt> own = all.stream().filter(doubt -> restsOn(claim, doubt)).toList();
        return !own.isEmpty()
                && own.stream()
                        .allMatch(doubt -> doubt.kind() == Doubt.Kind.MISSING
                                && doubt.about().stream().allMatch(Basis::onlyAdds));
    }

    /// The time that the nodes had to meet a failed check. Without a limit of its own, that is the whole run. Empty if
    /// more time could not have helped.
    private static Optional<Period> missedDeadline(ExpectationSpec claim, Optional<Duration> grace, Verdict verdict) {
        if (verdict.holds() || (claim.isOfSafety() && grace.isEmpty())) {
            return Optional.empty();
        }
        Optional<Duration> allowed =
                claim.isOfSafety() ? grace : claim.timeAllowed().or(claim::finalWindow);
        long fromNanos = allowed.map(time -> verdict.atNanos() - time.toNanos()).orElse(0L);
        return Optional.of(new Period(fromNanos, verdict.atNanos()));
    }

    private Optional<Doubt> delayIn(Period period) {
        return all.stream()
                .filter(doubt -> doubt.kind() == Doubt.Kind.DELAY
                        && Iterables.any(Iterables.filter(doubt.about(), Period.class), period::overlaps))
                .findFirst();
    }

    /// Keeps a check from passing just because a program has given up. This concerns `never-prints`, upper limits,
    /// and the only check of a scenario that has none of its own. A scenario expects an exit if it demands the last
    /// line before it.
    ///
    /// @param claims all checks of the scenario
    public Verdict afterExits(
            ExpectationSpec claim,
            Verdict verdict,
            List<ExpectationSpec> claims,
            Function<Address, Optional<String>> lastLines) {
        if (!verdict.holds() || verdict.isVacuous()) {
            return verdict;
        }
        for (Doubt exit : Iterables.filter(all, each -> each.kind() == Doubt.Kind.EXIT)) {
            Address node = exit.node();
            boolean isExpected = lastLines.apply(node).stream()
                    .anyMatch(
                            line -> claims.stream().anyMatch(each -> kind(each).demands(node, line)));
            if (!isExpected
                    && (claims.size() == 1
                            || claim.isUpperLimit()
                            || kind(claim).forbidsLinesOf(node))) {
                return vacuous(verdict, exit);
            }
        }
        return verdict;
    }

    /// Warns of the doubts beside failed checks, which they may explain. A vacuous check names its doubt itself.
    public List<String> warnings(List<ExpectationSpec> claims, List<Verdict> verdicts) {
        return IntStream.range(0, claims.size())
                .filter(i -> !verdicts.get(i).holds())
                .mapToObj(i -> all.stream()
                        .filter(doubt -> restsOn(claims.get(i), doubt))
                        .findFirst())
                .flatMap(Optional::stream)
                .map(Doubt::withAdvice)
                .distinct()
                .toList();
    }

    private static boolean restsOn(ExpectationSpec claim, Doubt doubt) {
        if (doubt.about().contains(Basis.Common.WHOLE_RUN)) {
            return true;
        } else if (claim.judgedCheck().isPresent()) {
            return kind(claim).restsOn(doubt);
        }
        return doubt.concerns(
                claim.limitedMetric().map(MetricDefinition::restsOn).orElse(OF_HISTORY));
    }

    private static CheckKind kind(ExpectationSpec claim) {
        return claim.judgedCheck().map(CheckKind::of).orElse(CheckKind.OF_ALGORITHM);
    }

    private static Verdict vacuous(Verdict verdict, Doubt doubt) {
        return reworded(verdict, true, doubt.node(), doubt.reason()).advising(doubt.advice());
    }

    private static Verdict reworded(Verdict verdict, boolean isVacuous, Address node, String explanation) {
        return new Verdict(
                verdict.name(),
                isVacuous,
                isVacuous ? 0 : verdict.evaluated(),
                verdict.atNanos(),
                node,
                explanation,
                Optional.empty(),
                ImmutableList.of(),
                true);
    }
}
