package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.Gap;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.check.ProgramOverlay;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Keeps checks from passing on the remainder if dsim has cut, or could not place, something that they would have read.
public record GapsInEvidence(ImmutableList<Gap> gaps) {

    /// Returns the gap that leaves a check undecided, given whether the check holds on the remainder.
    public Optional<Gap> affecting(ExpectationSpec claim, boolean holds) {
        boolean isOpen = holds && reader(claim).needsEverything();
        return gaps.stream()
                .filter(gap -> (isOpen || gap.kind() == Gap.Kind.MISLEADING)
                        && reader(claim).dependsOn(gap))
                .findFirst();
    }

    public Verdict qualified(ExpectationSpec claim, Verdict verdict) {
        return affecting(claim, verdict.holds())
                .map(gap -> vacuous(verdict, gap))
                .orElse(verdict);
    }

    /// Keeps a check from passing just because a program has given up. This concerns `never-prints`, and the only check
    /// of a scenario that has none of its own. A scenario expects an exit if it demands the last line before it.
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
        for (Gap gap : Iterables.filter(gaps, each -> each.kind() == Gap.Kind.EXIT)) {
            Address node = Group.address(gap.node());
            boolean isExpected = lastLines.apply(node).stream()
                    .anyMatch(
                            line -> claims.stream().anyMatch(each -> kind(each).demands(node, line)));
            if (!isExpected && (claims.size() == 1 || kind(claim).forbidsLinesOf(node))) {
                return vacuous(verdict, gap);
            }
        }
        return verdict;
    }

    private static CheckKind kind(ExpectationSpec claim) {
        return claim.judgedCheck().map(CheckKind::of).orElse(CheckKind.OF_ALGORITHM);
    }

    private static Verdict vacuous(Verdict verdict, Gap gap) {
        return new Verdict(
                        verdict.name(),
                        true,
                        0,
                        verdict.atNanos(),
                        Group.address(gap.node()),
                        gap.toString(),
                        Optional.empty(),
                        ImmutableList.of(),
                        true)
                .advising(gap.advice());
    }

    /// Warns of the gaps beside failed checks, which they may explain. A vacuous check names its gap itself.
    public List<String> warnings(List<ExpectationSpec> claims, List<Verdict> verdicts) {
        return IntStream.range(0, claims.size())
                .filter(i -> !verdicts.get(i).holds())
                .mapToObj(i ->
                        gaps.stream().filter(reader(claims.get(i))::dependsOn).findFirst())
                .flatMap(Optional::stream)
                .map(gap -> gap + ". " + gap.advice())
                .distinct()
                .toList();
    }

    private static Gap.Reader reader(ExpectationSpec claim) {
        if (claim.judgedCheck().isPresent()) {
            return CheckKind.of(claim.judgedCheck().get());
        } else if (claim.limitedMetric().isPresent()) {
            return gap -> ProgramOverlay.METRICS.contains(claim.limitedMetric().get())
                    && lacks(gap, WatchRule.Key.LINK, WatchRule.Key.UNLINK);
        }
        return gap -> lacks(gap, WatchRule.Key.BEGIN, WatchRule.Key.END, WatchRule.Key.FAIL);
    }

    private static boolean lacks(Gap gap, WatchRule.Key... facts) {
        return Stream.of(facts).anyMatch(gap.facts()::contains);
    }
}
