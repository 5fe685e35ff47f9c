package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveModeDefinition;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.LiveRequest;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.document.Answer;
import dsim.document.Status;
import dsim.scenarios.cli.option.ModeOptions;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The advice of the labs appears exactly when it applies. Observers of live commands can follow a simulation too.
class LabAdviceTest {

    private static <C extends Record> AdvisingObserver observer(AlgorithmDefinition<C, ?, ?> algorithm) {
        return (AdvisingObserver) observer(
                ModeOptions.record(algorithm.config(), ImmutableMap.of()),
                algorithm.liveModes().getFirst());
    }

    private static <C extends Record, O extends Record> LiveObserver observer(
            C config, LiveModeDefinition<C, ?, O> mode) {
        return mode.observer(new LiveRequest<>(config, ModeOptions.record(mode.options(), ImmutableMap.of()), () -> 0));
    }

    private static <C extends Record> LiveObserver observerOf(Group group, AlgorithmDefinition<C, ?, ?> algorithm) {
        return observer(
                algorithm.config().cast(group.program().config()),
                algorithm.liveModes().getFirst());
    }

    @ParameterizedTest
    @CsvSource({"1ms, true", "1s, false"})
    void gossipPeersSayIfTheirJoinsHaveOverlapped(String every, boolean haveOverlapped) {
        Scenario scenario = Scenario.parse("""
            stop: {at: 6s}
            network: {latency: 5ms}
            nodes:
              seed: {run: gossip-lab-seed}
              peer: {run: gossip-lab-peer, count: 4, start: {at: 1s, every: %s}}
            """.formatted(every));
        Group peers = scenario.groups().get(1);
        LiveObserver observer = observerOf(peers, peers.algorithm());

        ScenarioRun.of(scenario, event -> {
            if (peers.addresses().contains(event.node())) {
                observer.on(event);
            }
        });

        assertEquals(
                haveOverlapped,
                Answer.in(observer.sections()).sentences().toString().contains("--join-every"));
    }

    private static Scenario group(String dialect, int days, String order) {
        return Scenario.parse("""
            stop: {at: 40s}
            nodes:
              gcd: {run: gcd, params: {dialect: DIALECT}}
              bot: {run: gcd-bully, count: 2, identity: [{days: 100, su-id: 1000001}, {days: 200, su-id: 1000002}], params: &all {dialect: DIALECT, order: %s}}
              p: {run: gcd-bully, start: {at: 5s}, identity: [{days: %d, su-id: 1000003}], params: *all}
            """.formatted(order, days).replace("DIALECT", dialect));
    }

    /// A scenario file cannot mix orders, so the student's group comes from a second scenario.
    private static List<String> warningsOfStudent(Scenario bots, Scenario student) {
        ImmutableList<Group> groups = ImmutableList.of(
                bots.groups().get(0), bots.groups().get(1), student.groups().get(2));
        AdvisingObserver observer = observer(groups.getFirst().algorithm());
        ScenarioRun.evaluate(
                new Scenario(
                        bots.name(),
                        "",
                        "",
                        bots.seed(),
                        bots.stop(),
                        bots.ties(),
                        bots.network(),
                        groups,
                        bots.faults(),
                        bots.chaos(),
                        bots.workload(),
                        bots.claims(),
                        bots.measures(),
                        bots.sweep()),
                event -> {
                    if (event.node().host().equals("p")) {
                        observer.on(event);
                    }
                });
        return observer.warnings();
    }

    /// The messages of f22 name no sender, so a member of middle rank sees only unanswered probes, which prove nothing.
    @ParameterizedTest
    @CsvSource({"f22, 1, 1", "f22, 150, 0", "f22, 300, 1", "f24, 1, 1", "f24, 150, 1", "f24, 300, 1"})
    void warnsOfOppositeOrdersIfMessagesShowThem(String dialect, int days, int warnings) {
        Scenario smallest = group(dialect, days, "smallest");

        assertEquals(
                warnings,
                warningsOfStudent(group(dialect, days, "largest"), smallest).size());
        assertEquals(List.of(), warningsOfStudent(smallest, smallest));
    }

    @ParameterizedTest
    @CsvSource({"f22, crash", "f22, pause", "f24, crash", "f24, pause", "f25, crash"})
    @Tag("proof")
    void neverWarnsOfTheOrderIfAMemberGoesAndReturns(String dialect, String fault) {
        for (int seed = 1; seed <= 12; seed++) {
            Scenario scenario = Scenario.parse("""
    seed: %d
    stop: {at: 60s}
    network: {latency: 1ms..20ms}
    nodes:
      gcd: {run: gcd, params: {dialect: DIALECT}}
      p: {run: gcd-bully, count: 4, start: {every: 1s}, params: {dialect: DIALECT, order: smallest, inform-latecomers: true}}
    faults: [{at: 10s, for: %dms, FAULT: p%d}, {at: 30s, for: 15s, FAULT: p1}]
    """.formatted(seed, 1 + seed * 1237 % 15_000, 1 + seed % 3)
                    .replace("DIALECT", dialect)
                    .replace("FAULT", fault));

            assertEquals(Set.of(), warningsDuring(scenario), "seed " + seed);
        }
    }

    @Test
    void neverWarnsOfTheOrderIfAListedMemberOnlyGreets() {
        assertEquals(Set.of(), warningsDuring(Scenario.parse("""
    stop: {at: 60s}
    nodes:
      gcd: {run: gcd, params: {listed: [m]}}
      m: {run: gcd-member}
      p: {run: gcd-bully, count: 3, start: {every: 200ms}}
    """)));
    }

    private static Set<String> warningsDuring(Scenario scenario) {
        AdvisingObserver observer = observer(scenario.groups().getFirst().algorithm());
        Set<String> warnings = new LinkedHashSet<>();
        ScenarioRun.evaluate(scenario, event -> {
            observer.on(event);
            warnings.addAll(observer.warnings());
        });
        return warnings;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"never | '' | FAIL", "1s | '' | PASS", "never | {at: 6s, do: elect, node: p5} | PASS"})
    void namesWhatARingNeedsToNoticeACrash(String probes, String workload, Status outcome) {
        RunResult result = ScenarioRun.of(Scenario.parse("""
            stop: {at: 60s}
            nodes: {p: {run: ring, count: 6, params: {probe-every: %s}}}
            faults: [{at: 5s, crash: leader}]
            workload: [%s]
            expect: [{finally: leader-agreed}]
            """.formatted(probes, workload)));

        assertEquals(outcome, result.outcome());
        assertEquals(
                outcome == Status.FAIL,
                Answer.in(result.sections()).sentences().toString().contains("probe-every"));
    }

    @ParameterizedTest
    @CsvSource({"5s, true", "15s, false"})
    void saysIfARunEndsBeforeItsScript(String end, boolean isCut) {
        RunResult result = ScenarioRun.of(Scenario.parse("""
    stop: {at: %s}
    nodes:
      feed: {run: pricefeed, params: {script: "0,EUR,USD,1.1\\n10,EUR,USD,1.2"}}
      d: {run: arbitrage, params: {feed: feed}}
    """.formatted(end)));

        assertEquals(isCut, Answer.in(result.sections()).sentences().toString().contains("script"));
    }
}
