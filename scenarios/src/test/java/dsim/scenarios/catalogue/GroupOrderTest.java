package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.gcd.protocol.GcdObservation.OrderShown;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SeededTest;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/// New members that ask for the order of their group, as the members of `live bully` do. The messages are encoded, so
/// that they name their sender only if the dialect does.
class GroupOrderTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    /// The order that each new member has concluded.
    private final List<IdOrder> shown = new ArrayList<>();

    /// The days of the leader that each member follows.
    private final Map<String, Long> leaders = new HashMap<>();

    /// A group with a random order, and random identities for its old and new members.
    private record Group(Seed seed, Rng random, IdOrder order, List<Integer> old, List<Integer> fresh) {

        static Group of(Seed seed, int oldMin, int freshMax) {
            Rng random = new Rng(StreamKey.of(seed, "group"));
            List<Integer> days =
                    random.shuffled(IntStream.rangeClosed(1, 365).boxed().toList());
            return new Group(
                    seed,
                    random,
                    random.pick(List.of(IdOrder.values())),
                    days.subList(0, oldMin + random.below(4)),
                    days.subList(10, 11 + random.below(freshMax)));
        }

        long winner() {
            List<Integer> all = new ArrayList<>(old);
            all.addAll(fresh);
            return order == IdOrder.LARGEST ? Collections.max(all) : Collections.min(all);
        }

        String scenario(String faults) {
            String params =
                    "inform-latecomers: true, remember-refusals: true, order: " + Ascii.toLowerCase(order.name())
                            + ", dialect: " + random.pick(List.of("f22", "f22", "f23", "f24", "f25"));
            return """
                seed: %s
                stop: {at: 60s}
                network: {latency: 1ms..20ms, codec: always}
                nodes:
                  gcd: {run: gcd, params: {dialect: any}}
                  old: {run: gcd-bully, %s, start: {every: 100ms}, params: {%s}}
                  new: {run: gcd-bully, %s, start: {at: %s, every: %s}, params: {%s, group-order: adopt}}
                faults: [%s]
                """.formatted(
                            seed.text(),
                            members(old),
                            params,
                            members(fresh),
                            random.pick(List.of("1s", "10s")),
                            random.pick(List.of("0ms", "10ms", "50ms", "1s")),
                            params,
                            faults);
        }

        private static String members(List<Integer> days) {
            return "count: " + days.size() + ", identity: "
                    + Lists.transform(days, each -> "{days: " + each + ", su-id: " + (1_000_000 + each) + "}");
        }
    }

    private void run(String scenario) {
        shown.clear();
        leaders.clear();
        ScenarioRun.evaluate(
                new ScenarioReader(REGISTRY).read("group.yaml", scenario).orThrow(), this::note);
    }

    private void note(TraceEvent event) {
        String node = event.node().host();
        switch (event.subject()) {
            case OrderShown reaction -> shown.add(reaction.order());
            case BecameLeader leads -> leaders.put(node, leads.self().days());
            case AcceptedLeader follows -> leaders.put(node, follows.leader().days());
            default -> {}
        }
    }

    @SeededTest(seeds = 300)
    @Tag("proof")
    void newMembersFindTheOrderAlthoughTheyStartTogether(Seed seed) {
        Group group = Group.of(seed, 1, 4);
        String scenario = group.scenario("");

        run(scenario);

        assertEquals(Collections.nCopies(group.fresh().size(), group.order()), shown, scenario);
        assertEquals(group.old().size() + group.fresh().size(), leaders.size(), scenario);
        assertEquals(Set.of(group.winner()), Set.copyOf(leaders.values()), scenario);
    }

    @SeededTest(seeds = 50)
    void aNewMemberAsksTheNextMemberIfOneHasEnded(Seed seed) {
        Group group = Group.of(seed, 2, 1);
        int mostDays = group.old().indexOf(Collections.max(group.old())) + 1;
        String scenario = group.scenario("{at: 900ms, crash: old" + mostDays + "}");

        run(scenario);

        assertEquals(Collections.nCopies(group.fresh().size(), group.order()), shown, scenario);
    }

    @SeededTest(seeds = 20)
    void aNewMemberConcludesNothingIfNobodyAnswers(Seed seed) {
        Group group = Group.of(seed, 1, 1);
        String scenario = group.scenario("{at: 900ms, crash: old}");

        run(scenario);

        assertEquals(List.of(), shown, scenario);
        assertEquals((long) group.fresh().getFirst(), leaders.get("new1"), scenario);
    }
}
