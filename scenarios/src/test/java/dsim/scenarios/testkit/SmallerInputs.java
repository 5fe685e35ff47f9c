package dsim.scenarios.testkit;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.model.Scenario;

/// Values for `--set` that make a shipped scenario cheaper, for tests that run every scenario many times.
public final class SmallerInputs {

    private SmallerInputs() {}

    /// Lowers the wanted block of the Bitcoin lab, because each run builds the chain up to that block. A message holds
    /// 2,000 headers, so the client must still ask twice. Other scenarios stay as they are.
    public static ImmutableList<String> shorterChain(String name) {
        return name.equals("bitcoin-lab") ? ImmutableList.of("nodes.client.params.height=2100") : ImmutableList.of();
    }

    /// Limits the size of each group.
    public static ImmutableList<String> fewerNodes(Scenario scenario, int nodesMax) {
        return scenario.groups().stream()
                .filter(group -> group.size() > nodesMax)
                .map(group -> "nodes." + group.name() + ".count=" + nodesMax)
                .collect(ImmutableList.toImmutableList());
    }
}
