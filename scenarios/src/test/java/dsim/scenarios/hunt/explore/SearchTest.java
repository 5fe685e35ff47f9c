package dsim.scenarios.hunt.explore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.random.Seed;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.hunt.explore.Deviation.Kind;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceEvent;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Numbers of runs and orders against closed forms. An order is what each node receives in which sequence.
class SearchTest {

    private static final int UNBOUNDED = 99;

    record Note(int number) {}

    enum NoTimer {
        NONE
    }

    private record Config(
            @Param(value = "notes that each node sends to the first", byDefault = "1")
            int notes,

            @Param(value = "a note with a lower number is answered by the next", byDefault = "0")
            int last) {}

    private record Writer(GroupContext<Config> group, Context<Note, NoTimer> context) implements Actor<Note, NoTimer> {
        @Override
        public void onStart() {
            Address first = group.nodes().getFirst();
            for (int i = 1; i <= group.config().notes() && !context.self().equals(first); i++) {
                context.send(first, new Note(i));
            }
        }

        @Override
        public void onMessage(Address from, Note note) {
            if (note.number() < group.config().last()) {
                context.send(from, new Note(note.number() + 1));
            }
        }
    }

    private record Counter(GroupContext<Config> group, Context<Note, NoTimer> context) implements Actor<Note, NoTimer> {

        private static final AtomicInteger STARTS = new AtomicInteger();

        @Override
        public void onStart() {
            context.send(group.nodes().getFirst(), new Note(STARTS.incrementAndGet()));
        }

        @Override
        public void onMessage(Address from, Note note) {}
    }

    private static final ScenarioReader READER =
            new ScenarioReader(AlgorithmRegistry.of(ImmutableList.<Algorithm<?, ?, ?>>builder()
                    .addAll(AlgorithmRegistry.ofClassPath().algorithms())
                    .add(Algorithm.named("notes", Config.class, Note.class, Writer::new)
                            .summary("sends notes")
                            .build())
                    .add(Algorithm.<Config, Note, NoTimer>named("counter", Config.class, Note.class, Counter::new)
                            .summary("remembers earlier runs")
                            .build())
                    .build()));

    private static String scenario(String group) {
        return "stop: {when: quiescent}\nnetwork: {latency: 5ms..20ms}\nnodes: {p: {" + group + "}}\n";
    }

    private static Exploration exploration(String yaml, boolean hasEarlyEnds, Kind... kinds) {
        ParseResult reading = READER.read("test.yaml", yaml);
        return new Exploration(
                reading,
                Bounds.of(reading.orThrow(), Optional.of(ImmutableList.copyOf(kinds)), Optional.empty(), hasEarlyEnds));
    }

    private static Search search(Exploration exploration) {
        return new Search(exploration, ImmutableList.of(Seed.of(1)), () -> false);
    }

    private static List<Long> runs(Exploration exploration) {
        return Lists.transform(search(exploration).run(UNBOUNDED, 3, _ -> {}).levels(), Search.Level::runs);
    }

    private static long total(Exploration exploration) {
        return runs(exploration).stream().mapToLong(Long::longValue).sum();
    }

    private static Set<Map<String, String>> orders(Exploration exploration, int bound) {
        Set<Map<String, String>> orders = new LinkedHashSet<>();
        for (int k = 0; k <= bound && search(exploration).branches(k).hasNext(); k++) {
            search(exploration).branches(k).forEachRemaining(branch -> orders.add(order(branch.scenario())));
        }
        return orders;
    }

    private static Map<String, String> order(Scenario scenario) {
        Map<String, String> received = new TreeMap<>();
        ScenarioRun.evaluate(scenario, event -> {
            if (event.kind() == TraceEvent.Kind.DELIVER) {
                received.merge(event.node().host(), event.peer().host() + event.subject(), String::concat);
            }
        });
        return received;
    }

    @Test
    void makesEachSubsetOfIndependentMessagesLateOrLost() {
        Exploration four = exploration(scenario("run: notes, count: 5"), false, Kind.LATE, Kind.LOSS);

        assertEquals(List.of(1L, 8L, 24L, 32L, 16L, 0L), runs(four)); // C(4,k) 2^k
    }

    @ParameterizedTest
    @CsvSource({"3, 5, 6", "4, 12, 24", "5, 27, 120"}) // n, 2^n - n, n!
    @Tag("proof")
    void reachesAllPermutationsOnlyWithEarlyEnds(int senders, int without, int with) {
        String yaml = scenario("run: notes, count: " + (senders + 1));

        assertEquals(
                without, orders(exploration(yaml, false, Kind.LATE), UNBOUNDED).size());
        assertEquals(with, orders(exploration(yaml, true, Kind.LATE), UNBOUNDED).size());
    }

    @Test
    @Tag("proof")
    void reachesAllInterleavingsOfTwoFifoSenders() {
        Exploration two = exploration(scenario("run: notes, count: 3, params: {notes: 3}"), true, Kind.LATE);

        assertEquals(20, orders(two, UNBOUNDED).size()); // C(6,3)
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 6})
    void endsAChainOfAnswersAtItsFirstLoss(int messages) {
        String yaml = scenario("run: notes, count: 2, params: {last: " + messages + "}");

        assertEquals((2L << messages) - 1, total(exploration(yaml, false, Kind.LATE, Kind.LOSS)));
    }

    @Test
    void refusesAnAlgorithmWhoseRunsDoNotRepeat() {
        Exploration exploration = exploration(scenario("run: counter, count: 2"), false, Kind.LATE);

        UnexplorableException refusal = assertThrows(UnexplorableException.class, () -> runs(exploration));

        assertTrue(String.valueOf(refusal.getMessage()).contains("two runs with the same seed differ"));
    }

    @Tag("proof")
    @Test
    void findsOneOrderOnAFifoRing() {
        Exploration ring = exploration(scenario("run: chang-roberts, count: 3, identity: [3, 2, 1]"), false, Kind.LATE);

        assertEquals(512, total(ring)); // 3 + 2 + 1 candidates and 3 announcements
        assertEquals(1, orders(ring, UNBOUNDED).size());
    }

    @Tag("proof")
    @Test
    void reachesEveryOrderThatSeedsGiveABullyElection() {
        Exploration election = exploration(
                scenario("run: bully, count: 3, params: {initial-leader: highest, probe-every: never}")
                        + "workload: [{at: 1s, do: elect, node: p1}]",
                true,
                Kind.LATE);

        Set<Map<String, String>> explored = orders(election, 4);

        for (int seed = 1; seed <= 1000; seed++) {
            assertTrue(explored.contains(order(election.written().withSeed(Seed.of(seed)))), "seed " + seed);
        }
    }

    @Test
    void usesTheRangeOfEachLinkAndNoRandomLoss() {
        Exploration links = exploration("""
                stop: {when: quiescent}
                network: {latency: 5ms, loss: 99%, links: [{between: [p1, p3], latency: 1s..3s, loss: 99%}]}
                nodes: {p: {run: notes, count: 3}}
                """, false, Kind.LATE);

        RunResult late = ScenarioRun.of(
                Iterators.getOnlyElement(search(links).branches(1)).scenario());

        assertEquals(3_000_000_000L, late.virtualNanos());
        assertEquals(2, late.metrics().get("messages.delivered").value().orElseThrow());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "nodes: {server: {run: uppercase-server, params: {transport: tcp}}, c: {run: uppercase-client, params: {transport: tcp}}}",
                "nodes: {g: {run: gcd}, p: {run: gcd-bully, params: {gcd: g}}}",
                "nodes: {n: {run: raft, count: 2}}\nworkload: [{at: 100ms, every: 100ms..200ms, do: get, node: {pick: 1, of: n}, key: a}]"
            })
    @Tag("proof")
    void writesEveryRunAsAFileWithTheSameDigest(String nodes) {
        Exploration all = exploration("stop: {at: 800ms}\n" + nodes, true, Kind.values());
        List<Branch> branches = ImmutableList.copyOf(Iterators.concat(
                search(all).branches(1), Iterators.limit(search(all).branches(2), 50)));

        assertTrue(branches.size() > 50);
        for (Branch branch : branches) {
            String file = all.draftOf(branch).withDrawnRequests(all.written()).text();
            RunResult again = ScenarioRun.of(READER.read("test.yaml", file).orThrow());
            assertEquals(ScenarioRun.evaluate(branch.scenario()).digest(), again.digest(), file);
        }
    }
}
