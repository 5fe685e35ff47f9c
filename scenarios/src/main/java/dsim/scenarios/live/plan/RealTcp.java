package dsim.scenarios.live.plan;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.network.Link;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.NetworkPlan;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import java.util.ArrayList;
import java.util.List;

/// Live connections bypass the scenario's links and bandwidths, so neither checks nor theory may rely on those.
public final class RealTcp {

    private RealTcp() {}

    /// The scenario without the bandwidths of nodes on TCP, and without its links if all nodes use TCP.
    public static Scenario applied(Scenario written) {
        NetworkPlan network = written.groups().stream().allMatch(LivePlan::usesTcp)
                ? new NetworkPlan(
                                Link.lan(),
                                ImmutableList.of(),
                                written.network().bytes())
                        .with(written.network().topology())
                : written.network();
        ImmutableList<Group> groups = written.groups().stream()
                .map(group -> LivePlan.usesTcp(group) ? group.unlimited() : group)
                .collect(ImmutableList.toImmutableList());
        return written.withTopology(network, groups);
    }

    /// Lists the checks that need the scenario's network as not tested. Without limits they cannot have failed, so the
    /// outcome stays.
    public static RunResult excuse(RunResult result) {
        List<ExpectationSpec> claims = result.scenario().claims();
        List<Verdict> verdicts = new ArrayList<>(result.verdicts());
        for (int i = 0; i < claims.size(); i++) {
            if (needsNetwork(claims.get(i))) {
                verdicts.set(
                        i,
                        Verdict.of(
                                        verdicts.get(i).name(),
                                        true,
                                        new Judged(0, "link"),
                                        result.virtualNanos(),
                                        "a live run does not limit the bandwidth of TCP")
                                .advising("Test it with 'dsim run'"));
            }
        }
        return result.withVerdicts(result.outcome(), verdicts);
    }

    public static boolean needsNetwork(ExpectationSpec claim) {
        return claim.judgedCheck()
                .filter(check -> check.definition().has(Trait.NEEDS_NETWORK))
                .isPresent();
    }
}
