package dsim.scenarios.compile.faults;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.Tolerance;
import dsim.fault.FaultKind;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import java.util.List;

/// The faults that one group of a scenario tolerates. Programs declare nothing, so they count as tolerating all faults.
public record Assumptions(Group group, Tolerance tolerance) {

    public static ImmutableList<Assumptions> of(List<Group> groups) {
        return groups.stream()
                .map(group -> {
                    int nodes = groups.stream()
                            .filter(other -> other.algorithm().equals(group.algorithm()))
                            .mapToInt(Group::size)
                            .sum();
                    return new Assumptions(
                            group, group.algorithm().tolerance(group.program().config(), nodes));
                })
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether the group should pass all these checks in spite of a kind of fault.
    public boolean tolerates(FaultKind kind, List<ExpectationSpec> claims) {
        return claims.isEmpty()
                ? tolerance.kinds().contains(kind.toleratedAs())
                : claims.stream()
                        .allMatch(claim -> tolerance
                                .ofChecks()
                                .getOrDefault(subject(claim), tolerance.kinds())
                                .contains(kind.toleratedAs()));
    }

    /// Whether the group's algorithm offers the check of an expectation. A bound or a history may be about any group.
    public boolean isJudgedBy(ExpectationSpec claim) {
        return claim.judgedCheck().stream()
                .allMatch(judged -> group.algorithm().checks().stream()
                        .anyMatch(check -> check.name().equals(judged.name())));
    }

    private static String subject(ExpectationSpec claim) {
        return claim.judgedCheck()
                .map(Check::name)
                .or(() -> claim.limitedMetric().map(MetricDefinition::name))
                .orElse("linearizable");
    }
}
