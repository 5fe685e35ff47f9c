package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.Range;
import dsim.check.Linearizable;
import dsim.check.Trigger;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.network.Bandwidth;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.network.Order;
import dsim.random.Seed;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ClockPlan;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Identity;
import dsim.scenarios.model.LinkChange;
import dsim.scenarios.model.LinkRule;
import dsim.scenarios.model.NetworkPlan;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Reach;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.SeedRange;
import dsim.scenarios.model.Start;
import dsim.scenarios.model.Stop;
import dsim.scenarios.model.Sweep;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.yaml.DiagnosticFormatter;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.Encoding;
import dsim.sim.TieBreaking;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** What scenario files become. */
class ScenarioReaderTest {

    private static final ResourceLoader FORMAT = ResourceLoader.folder(Path.of("src/test/resources/format"));
    private static final ScenarioReader READER = new ScenarioReader(Toys.REGISTRY);

    private static Scenario scenario(String yaml) {
        return READER.read("test.yaml", yaml).orThrow();
    }

    private static ImmutableList<Address> nodes(String... names) {
        return Arrays.stream(names).map(name -> Address.of(name, 1)).collect(ImmutableList.toImmutableList());
    }

    private static Target these(String... names) {
        return new Target.Nodes(nodes(names));
    }

    private static Duration millis(long millis) {
        return Duration.ofMillis(millis);
    }

    private static Duration seconds(long seconds) {
        return Duration.ofSeconds(seconds);
    }

    private static FaultSchedule.Entry fault(long second, Fault fault, String text) {
        return new FaultSchedule.Entry(seconds(second), Optional.empty(), fault, false, text);
    }

    private static FaultSchedule.Entry fault(long second, Duration lasting, Fault fault, String text) {
        return new FaultSchedule.Entry(seconds(second), Optional.of(lasting), fault, false, text);
    }

    private static LinkRule oneWay(String from, String to, Latency latency) {
        return new LinkRule(
                nodes(from),
                nodes(to),
                false,
                new LinkChange(
                        Optional.empty(),
                        Optional.of(latency),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
    }

    private static <C extends Record> Check<C> check(AlgorithmDefinition<C, ?, ?> algorithm, String name) {
        return new Check<>(
                algorithm,
                Scope.find(algorithm.checks(), CheckDefinition::name, name).orElseThrow());
    }

    private static Group group(
            String name, ConfiguredAlgorithm<?, ?, ?> program, OptionalInt count, Identity identity) {
        return new Group(
                name,
                program,
                count,
                ImmutableSet.of(),
                identity,
                AT_ONCE,
                RIGHT,
                Bandwidth.unlimited(),
                Bandwidth.unlimited(),
                Reach.DEFAULT);
    }

    private static final ConfiguredAlgorithm<?, ?, ?> STORE =
            new ConfiguredAlgorithm<>(Toys.STORE, new Toys.StoreConfig(65536));

    private static final ConfiguredAlgorithm<?, ?, ?> RING = new ConfiguredAlgorithm<>(Toys.RING, new Toys.NoConfig());

    private static final ClockPlan RIGHT =
            new ClockPlan(Range.just(Duration.ZERO), Range.just(0L), Range.just(Duration.ZERO), Optional.empty());

    private static final Start AT_ONCE = new Start(Duration.ZERO, Duration.ZERO);

    @Test
    void appliesDefaults() {
        Scenario read = scenario("stop: {at: 1s}\nnodes: {n: {run: store}}\n");

        Group group = group("n", STORE, OptionalInt.empty(), new Identity.ByPosition());
        assertEquals(
                new Scenario(
                        "test",
                        "",
                        "",
                        Seed.of(1),
                        new Stop(Optional.of(seconds(1)), 10_000_000),
                        TieBreaking.KEYED,
                        new NetworkPlan(Link.lan(), ImmutableList.of(), Encoding.WHERE_TRANSPORTS_DIFFER),
                        ImmutableList.of(group),
                        FaultSchedule.none(),
                        Optional.empty(),
                        ImmutableList.of(),
                        ImmutableList.of(),
                        ImmutableList.of(),
                        Optional.empty()),
                read);
    }

    @Test
    void readsEveryField() {
        Scenario read = READER.read("everything.yaml", FORMAT, Overrides.none()).orThrow();

        assertEquals(
                new Scenario(
                        "everything",
                        "Can all of it be read?",
                        "All of it.\nEven texts of two lines.",
                        Seed.parse("su:1234567"),
                        new Stop(Optional.empty(), 5000),
                        TieBreaking.CANONICAL,
                        network(),
                        groups(),
                        new FaultSchedule(faults()),
                        Optional.empty(),
                        workload(),
                        claims(),
                        ImmutableList.of(
                                RunMetrics.ALL.get(2), Toys.RING.metrics().get(0)),
                        Optional.of(new Sweep(
                                Optional.of(new SeedRange(Seed.of(16), 5)),
                                ImmutableMap.of(
                                        "nodes.p.params.answer-within", ImmutableList.of("1s", "2s"),
                                        "faults[0].crash", ImmutableList.of("p1", "{pick: 1, of: p}"),
                                        "network.latency",
                                                ImmutableList.of(
                                                        "5ms", "{dist: normal, mean: 5ms, deviation: 1ms}"))))),
                read);
    }

    private static NetworkPlan network() {
        Link base = new Link(
                Latency.lognormal(millis(12), millis(60)),
                Loss.bursts(0.01, 5, 0.8),
                0.001,
                Order.ANY,
                Bandwidth.of(10_000_000).withQueue(seconds(2)));
        LinkRule lossy = new LinkRule(
                nodes("p1", "p2", "p3", "p4", "p5"),
                nodes("q", "r1"),
                true,
                new LinkChange(
                        Optional.of(Link.lossy()),
                        Optional.empty(),
                        Optional.of(Loss.independent(0.005)),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty()));
        LinkRule fromAll = new LinkRule(
                nodes("p1", "p2", "p3", "p4", "p5", "q", "r1", "r2", "r3", "s"),
                nodes("q"),
                false,
                oneWay("p1", "q", Latency.constant(millis(3))).change());
        LinkRule ordered = new LinkRule(
                nodes("p1"),
                nodes("p2"),
                false,
                new LinkChange(
                        Optional.empty(),
                        Optional.of(Latency.constant(millis(7))),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Order.FIFO),
                        Optional.empty()));
        LinkRule wide = new LinkRule(
                nodes("p1"),
                nodes("p3"),
                false,
                new LinkChange(
                        Optional.empty(),
                        Optional.of(Latency.uniform(millis(1), millis(2))),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(Bandwidth.unlimited())));
        LinkRule twice = new LinkRule(
                nodes("p2"),
                nodes("p5"),
                false,
                new LinkChange(
                        Optional.empty(),
                        Optional.of(Latency.empirical(ImmutableList.of(millis(1), Duration.ofNanos(2_500_000)))),
                        Optional.empty(),
                        Optional.of(1.0),
                        Optional.empty(),
                        Optional.empty()));
        return new NetworkPlan(
                base,
                ImmutableList.of(
                        lossy,
                        fromAll,
                        ordered,
                        wide,
                        oneWay("p1", "p4", Latency.exponential(Duration.ZERO, millis(5))),
                        oneWay("p1", "p5", Latency.exponential(millis(1), millis(5))),
                        oneWay("p2", "p1", Latency.normal(millis(20), millis(2))),
                        oneWay("p2", "p3", Latency.pareto(millis(1), 1.5)),
                        oneWay("p2", "p4", Latency.empirical(ImmutableList.of(millis(1), millis(2), millis(3)))),
                        twice),
                Encoding.ALWAYS);
    }

    private static ImmutableList<Group> groups() {
        Group p = new Group(
                "p",
                new ConfiguredAlgorithm<>(
                        Toys.BULLY,
                        new Toys.BullyConfig(millis(1500), seconds(3), Optional.empty(), Toys.InitialLeader.HIGHEST)),
                OptionalInt.of(5),
                ImmutableSet.of(),
                new Identity.Listed(ImmutableList.of(
                        ImmutableList.of(5L, 1L),
                        ImmutableList.of(5L, 2L),
                        ImmutableList.of(7L, 1L),
                        ImmutableList.of(0L, 9L),
                        ImmutableList.of(3L, 4L))),
                new Start(seconds(1), millis(200)),
                new ClockPlan(
                        new Range<>(millis(-50), millis(50)),
                        new Range<>(-500L, 20_000L),
                        Range.just(Duration.ofNanos(1000)),
                        Optional.empty()),
                Bandwidth.of(8_388_608),
                Bandwidth.of(8000),
                Reach.DEFAULT);
        Identity drawn = new Identity.Drawn(ImmutableList.of(Range.just(17L)));
        Identity listed =
                new Identity.Listed(ImmutableList.of(ImmutableList.of(3L), ImmutableList.of(1L), ImmutableList.of(2L)));
        return ImmutableList.of(
                p,
                group("q", RING, OptionalInt.empty(), drawn),
                group("r", RING, OptionalInt.of(3), listed),
                group("s", STORE, OptionalInt.empty(), new Identity.ByPosition()));
    }

    private static ImmutableList<FaultSchedule.Entry> faults() {
        Target p = these("p1", "p2", "p3", "p4", "p5");
        Target r = these("r1", "r2", "r3");
        Target all = these("p1", "p2", "p3", "p4", "p5", "q", "r1", "r2", "r3", "s");
        Target leader = new Target.Holders("leader");
        return ImmutableList.of(
                fault(
                        2,
                        new Fault.Crash(new Target.Union(ImmutableList.of(these("p1"), leader))),
                        "crash [p1, leader]"),
                fault(3, seconds(2), new Fault.Crash(new Target.Pick(2, p)), "crash {pick: 2, of: p}"),
                fault(4, new Fault.Restart(these("p1"), false), "restart p1, state lost"),
                fault(4, new Fault.Restart(new Target.LastCrashed(), true), "restart last-crashed"),
                fault(5, millis(500), new Fault.Pause(new Target.Share(0.25, all)), "pause {share: 25%, of: all}"),
                fault(6, new Fault.Cut(p, r, true), "cut {between: [p, r]}"),
                new FaultSchedule.Entry(
                        seconds(6),
                        Optional.empty(),
                        new Fault.Cut(leader, p, false),
                        true,
                        "cut {from: leader, to: p}"),
                fault(7, Duration.ofMinutes(1), new Fault.Split(p, 2), "partition {of: p, into: 2}"),
                fault(
                        7,
                        new Fault.Partition(ImmutableList.of(these("p1", "p2"), these("p3", "q"), r)),
                        "partition {blocks: [[p1, p2], [p3, q], r]}"),
                fault(8, new Fault.Heal(), "heal all"),
                fault(9, seconds(1), new Fault.Lose(p, p, true, 0.4), "loss {between: [p, p], p: 40%}"),
                fault(
                        9,
                        seconds(1),
                        new Fault.Slow(p, these("q"), false, 20, Duration.ZERO),
                        "slow {from: p, to: q, factor: 20}"),
                fault(
                        9,
                        seconds(1),
                        new Fault.Slow(p, these("q"), false, 1.5, millis(3)),
                        "slow {from: p, to: q, factor: 1.5, by: 3ms}"),
                fault(9, seconds(1), new Fault.Duplicate(p, p, true, 0.5), "duplicate {between: [p, p], p: 1/2}"),
                fault(10, new Fault.StepClock(these("p3"), seconds(-30)), "clock {node: p3, step: -30s}"));
    }

    private static ImmutableList<PlannedAction> workload() {
        return ImmutableList.of(
                new PlannedAction(seconds(1), new Toys.Word("elect"), nodes("p1", "p2", "p3", "p4", "p5")),
                new PlannedAction(seconds(1), new Toys.Word("a: b42"), nodes("s")));
    }

    private static ImmutableList<ExpectationSpec> claims() {
        Check<?> agreed = check(Toys.BULLY, "leader-agreed");
        return ImmutableList.of(
                new ExpectationSpec.Always(check(Toys.BULLY, "at-most-one-leader"), ""),
                new ExpectationSpec.Eventually(agreed, Optional.empty(), new Trigger("start"), ""),
                new ExpectationSpec.Eventually(agreed, Optional.of(seconds(8)), new Trigger("heal"), ""),
                new ExpectationSpec.Finally(agreed, Optional.empty(), ""),
                new ExpectationSpec.Sometimes(check(Toys.BULLY, "two-leaders"), ""),
                new ExpectationSpec.AtEnd(RunMetrics.ALL.get(0), OptionalDouble.of(1), OptionalDouble.of(400.5), ""),
                new ExpectationSpec.AtEnd(
                        Toys.BULLY.metrics().get(2), OptionalDouble.empty(), OptionalDouble.of(1500), ""),
                new ExpectationSpec.AtEnd(
                        Toys.STORE.metrics().get(0), OptionalDouble.empty(), OptionalDouble.of(4096), ""),
                new ExpectationSpec.AtEnd(
                        Toys.STORE.metrics().get(1), OptionalDouble.of(0.5), OptionalDouble.empty(), ""),
                new ExpectationSpec.History(Linearizable.Model.MAP, ""));
    }

    @Test
    void readsTheDocumentedSample() {
        ParseResult reading = READER.read("bully-leader-crash.yaml", FORMAT, Overrides.none());

        assertEquals("", reading.problemReport() + DiagnosticFormatter.of(reading.warnings(), "warning"));
        Scenario scenario = reading.orThrow();
        assertEquals(
                ImmutableList.of("seed", "peer", "n", "p"),
                scenario.groups().stream().map(Group::name).toList());
        assertEquals(
                new Sweep(
                        Optional.of(new SeedRange(Seed.of(1), 30)),
                        ImmutableMap.of(
                                "nodes.p.count", ImmutableList.of("4", "8", "16"),
                                "network.loss", ImmutableList.of("0%", "1%", "5%"))),
                scenario.sweep().orElseThrow());
        assertEquals(
                new Bandwidth(10_000_000, 10_000_000_000L, false),
                scenario.network().base().bandwidth());
    }

    /** The third error has the position given in the sample of the format. */
    @Test
    void reportsTheErrorsOfTheDocumentedSample() {
        String yaml = """
                scenario: broken
                question: Three mistakes.

                stop: {at: 30}
                netwrok:
                  latency: 5ms..20ms

                nodes:
                  p:
                    run: bully
                    count: 7

                seed: 42
                faults:
                - {at: 45s,
                  crash: p9}
                """;

        ParseResult reading = READER.read("broken.yaml", yaml);

        assertEquals("""
                broken.yaml: 3 problems

                  4:12  stop: {at: 30}
                                   ^^ missing unit. Did you mean 30s? (units: ns us ms s min h)
                  5:1   netwrok:
                        ^^^^^^^ unknown field. Did you mean 'network'?
                 16:10  {at: 45s, crash: p9}
                                         ^^ unknown node 'p9': group p has p1..p7.
                """, reading.problemReport());
    }

    @Test
    void acceptsTheEarlierNameOfDuplicate() {
        String yaml = """
                stop: {at: 9s}
                nodes: {p: {run: store, count: 2}}
                faults: [{at: 1s, duplicate: {between: [p, p], p: 50%}}]
                """;

        assertEquals(scenario(yaml), scenario(yaml.replace("duplicate", "double")));
    }

    @Test
    void copiesTheAnchorOfAnAlias() {
        String written = """
                stop: {at: 30s}
                network: {latency: &usual 5ms, links: [{from: p1, to: q1, latency: *usual, loss: 1%}]}
                nodes:
                  p: &group {run: bully, count: 2}
                  q: *group
                """;

        ParseResult reading = READER.read("test.yaml", written);

        String plain = written.replace("&usual ", "")
                .replace("*usual", "5ms")
                .replace("&group ", "")
                .replace("*group", "{run: bully, count: 2}");
        assertEquals(READER.read("test.yaml", plain).orThrow(), reading.orThrow());
    }

    @Test
    void keepsAliasesUnchangedByOverrides() {
        ResourceLoader shelf = ResourceLoader.only(
                "test.yaml",
                "stop: {at: 30s}\nnodes: {p: &group {run: bully, count: 2}, q: *group}\n"
                        .getBytes(java.nio.charset.StandardCharsets.UTF_8));

        Scenario scenario = READER.read("test.yaml", shelf, Overrides.none().withSet("nodes.p.count=5"))
                .orThrow();

        assertEquals(
                ImmutableList.of(5, 2),
                scenario.groups().stream().map(Group::size).toList());
    }

    @Test
    void namesASingleNodeAfterItsGroup() {
        Scenario scenario = scenario(
                "stop: {at: 1s}\nnodes: {a: {run: store}, b: {run: store, count: 1}, c: {run: store, count: 2}}\n");

        assertEquals(
                ImmutableList.of(nodes("a"), nodes("b1"), nodes("c1", "c2")),
                scenario.groups().stream().map(Group::addresses).toList());
    }

    @Test
    void staggersStartTimes() {
        Start start = new Start(seconds(1), millis(200));

        assertEquals(seconds(1), start.of(0));
        assertEquals(millis(2200), start.of(6));
    }

    @Test
    void warnsAboutSuspiciousValues() {
        String yaml = """
                stop: {at: 30s}
                nodes:
                  p: {run: bully, count: 7, start: {every: 10s}}
                faults:
                  - {at: 20s, for: 20s, pause: p3}
                expect:
                  - {eventually: leader-agreed, after: crash}
                  - {eventually: leader-agreed, after: pause}
                  - {eventually: leader-agreed, after: heal}
                  - {eventually: leader-agreed, after: cut}
                """;

        ParseResult reading = READER.read("odd.yaml", yaml);

        assertEquals("""
                odd.yaml: 4 warnings

                  3:29  p: {run: bully, count: 7, start: {every: 10s}}
                                                  ^^^^^ the run stops before all nodes of this group have started.
                  5:20  {at: 20s, for: 20s, pause: p3}
                                       ^^^ the run stops 10s after this fault begins.
                  7:40  {eventually: leader-agreed, after: crash}
                                                           ^^^^^ no fault of this scenario triggers 'crash'.
                 10:40  {eventually: leader-agreed, after: cut}
                                                           ^^^ no fault of this scenario triggers 'cut'.
                """, DiagnosticFormatter.of(reading.warnings(), "warning"));
        assertTrue(reading.scenario().isPresent());
    }

    @Test
    void mergesLinkRulesByField() {
        Scenario scenario = scenario("""
                stop: {at: 1s}
                network:
                  latency: 5ms
                  loss: 1%
                  links:
                    - {between: [n, n], loss: 2%, duplicate: 3%}
                    - {between: [n, n], preset: wan, duplicate: 4%}
                nodes: {n: {run: store, count: 2}}
                """);

        Link first =
                scenario.network().rules().get(0).change().of(scenario.network().base());
        Link second = scenario.network().rules().get(1).change().of(first);

        assertEquals(
                Link.of(Latency.constant(millis(5)))
                        .withLoss(Loss.independent(0.02))
                        .withDuplicate(0.03),
                first);
        assertEquals(Link.wan().withDuplicate(0.04), second);
    }
}
