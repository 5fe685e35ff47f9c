package dsim.scenarios.live.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.Maps;
import dsim.algorithms.clocks.protocol.ClockObservation;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.lab.LabObservation;
import dsim.algorithms.torrent.protocol.TransferObservation;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.live.Classroom;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.Sample;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The law of a live class. Each node of a lab runs in a process on a machine of its own. The processes start in any
/// order within a minute, and one of them is restarted. Then no correct node is suspected, no answer warns of a fault
/// that did not happen, and the local results equal the results of the simulator, as far as they do not depend on
/// timing.
class LiveClassLawTest {

    private static final int SEEDS = Integer.getInteger("class.seeds", 5);
    private static final Duration STARTS_WITHIN = Duration.ofMinutes(1);
    private static final String LEADER = "follows \\w+|considers itself the leader|knows no leader";
    private static final String RING = "has the id \\d+, the successor \\w+ and the predecessor \\w+";

    /// The scenarios of the labs, each with the part of its result that does not depend on timing.
    @SuppressWarnings("ImmutableEnumChecker") // nothing changes the functions and the sets
    enum Lab {
        UPPERCASE("uppercase-datagram-lost", phrases("got the answer '\\w+'"), "unlucky", "lucky"),
        GCD_CLIENT("gcd-greetings", phrases("got a list of \\d+|(?<=\\) from )\\w+|no answer from \\w+"), "client"),
        GCD_BULLY("gcd-birthday-election", phrases(LEADER)),
        GCD_LEADER_CRASH("gcd-leader-crash", phrases(LEADER)),
        ARBITRAGE("arbitrage-bellman-ford", phrases("found the profitable cycle [^.]+")),
        CHORD("chord-lab", phrases(RING)),
        BITCOIN("bitcoin-lab", phrases("(fetched|submitted) [^.]+")),
        /// The overlay depends on the order of joining. The lab's rule top-half may even leave a peer without links if
        /// joins overlap.
        GOSSIP("gossip-lab", phrases("has originated \\d+")),
        CRISTIAN("cristian-lab", correctionsRelativeTo("server")),
        CRISTIAN_WITH_DRIFT("clocks-four-production-lines", correctionsRelativeTo("master")),
        BERKELEY("berkeley-lab", correctionsRelativeTo("master")),
        BERKELEY_WITH_ELECTION("berkeley-four-production-lines", correctionsRelativeTo("main")),
        BERKELEY_OF_THE_TEXTBOOK("berkeley-three-clocks", correctionsRelativeTo("first")),
        RING_ON_REQUEST("ring-process-five-starts", phrases(LEADER)),
        RING_WITH_PROBES("ring-leader-crash", phrases(LEADER)),
        BULLY_ON_REQUEST("bully-coordinator-collapses", phrases(LEADER)),
        BULLY_WITH_PROBES("bully-leader-crash", phrases(LEADER)),
        TORRENT("torrent-server-against-peers", phrases("has \\d+ of \\d+ pieces")),
        RAFT("raft-leader-crash", LiveClassLawTest::agreement);

        private final String scenario;
        private final Function<Map<String, String>, Object> result;

        /// The clients that the lab lets give up after one attempt. As the manual advises, they start after all other
        /// nodes.
        private final Set<String> startingLast;

        Lab(String scenario, Function<Map<String, String>, Object> result, String... startingLast) {
            this.scenario = scenario;
            this.result = result;
            this.startingLast = Set.of(startingLast);
        }
    }

    /// The scenarios to which the law does not apply, with the reasons.
    private static final Map<String, String> EXEMPT = Map.of(
            "chord-paper-ring",
            "the ring begins complete and is never repaired, so all nodes have to start at once",
            "bitcoin-tampered-block",
            "it measures how far a block spreads among 50 peers, which depends on who is up at that moment");

    /// Smaller groups and files, which keep the test quick.
    private static List<String> smaller(Lab lab) {
        return switch (lab) {
            case CHORD -> List.of("nodes.n.count=9");
            case BITCOIN -> List.of("nodes.client.params.height=45");
            case TORRENT ->
                List.of(
                        "nodes.client.count=2",
                        "nodes.peer.count=3",
                        "nodes.server.params.size=1MiB",
                        "nodes.client.params.size=1MiB",
                        "nodes.seed.params.size=1MiB",
                        "nodes.peer.params.size=1MiB");
            default -> List.of();
        };
    }

    @Test
    void coversEveryLab() {
        Set<String> missing = new TreeSet<>();
        Labs.ALL.forEach(lab -> {
            missing.add(lab.scenario());
            missing.addAll(lab.exercises());
        });

        Arrays.stream(Lab.values()).forEach(lab -> missing.remove(lab.scenario));

        assertEquals(
                EXEMPT.keySet(),
                missing,
                "add the new scenario to the enum Lab, with a pattern for the part of a node's local result that does not"
                        + " depend on timing; or add it to EXEMPT with the reason");
    }

    @ParameterizedTest
    @EnumSource(names = {"CHORD", "BERKELEY", "RING_ON_REQUEST"})
    void holdsForASample(Lab lab) {
        assertLaw(lab, Seed.of(2));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("proof")
    void holdsForEveryLab(Lab lab) {
        for (int seed = 1; seed <= Sample.BEFORE_RELEASE.of(SEEDS, 1); seed++) {
            assertLaw(lab, Seed.of(seed));
        }
    }

    private static void assertLaw(Lab lab, Seed seed) {
        String[] settings = Stream.concat(Stream.of("faults=[]", "expect=[]", "seed=" + seed), smaller(lab).stream())
                .toArray(String[]::new);
        Rng rng = new Rng(StreamKey.of(seed, "class"));
        List<String> accusations = new ArrayList<>();
        Classroom classroom = new Classroom(
                Classroom.lab(lab.scenario, settings),
                rng,
                event -> accusation(event).ifPresent(accusations::add));
        String restarted = rng.pick(classroom.nodes());
        String story = lab.scenario + ", seed " + seed + ", " + restarted + " restarted";

        for (String node : classroom.nodes()) {
            Duration delay = rng.between(Duration.ZERO, STARTS_WITHIN);
            classroom.startAfter(lab.startingLast.contains(node) ? delay.plus(STARTS_WITHIN) : delay, node);
        }
        classroom.pass(STARTS_WITHIN.multipliedBy(2).plusSeconds(rng.between(5, 20)));
        Map<String, LiveResult> beforeRestart = Map.of(restarted, classroom.stop(restarted));
        classroom.pass(rng.between(Duration.ZERO, Duration.ofSeconds(10)));
        classroom.start(restarted);
        classroom.pass(Duration.ofMinutes(2));
        Map<String, LiveResult> results = Maps.toMap(classroom.nodes(), classroom::stop);

        assertEquals(List.of(), accusations, story);
        assertEquals(List.of(), complaints(beforeRestart), story);
        assertEquals(List.of(), complaints(results), story);
        Object simulated = lab.result.apply(simulate(Classroom.simulated(lab.scenario, settings)));
        assertFalse(simulated.equals(Map.of()), story + ": the simulator has no result to compare");
        assertEquals(simulated, lab.result.apply(Maps.transformValues(results, Classroom::localResult)), story);
    }

    /// The observations with which a node blames another node. A restart is too short to make a gossip peer dead.
    private static Optional<String> accusation(TraceEvent event) {
        Object subject = event.subject();
        boolean isAccusation = subject instanceof ClockObservation.Suspicion
                || subject instanceof GossipObservation.DeclaredDead
                || subject instanceof LabObservation.Irregular
                || subject instanceof TransferObservation.PieceCorrupt;
        return isAccusation ? Optional.of(event.node().host() + ": " + subject) : Optional.empty();
    }

    /// The exceptions, warnings and advice of the processes. Two of them are true, and so exempt: a new process of Raft
    /// loses its state, and a node that never probes hears nobody until the next election, which its answer calls
    /// normal.
    private static List<String> complaints(Map<String, LiveResult> results) {
        List<String> complaints = new ArrayList<>();
        for (LiveResult result : results.values()) {
            result.end().failures().forEach(failure -> complaints.add(failure.toString()));
            result.isolation()
                    .filter(advice -> !advice.contains("That is normal"))
                    .ifPresent(complaints::add);
            result.run().warnings().stream()
                    .filter(warning -> !(result.run().scenario().name().equals(Lab.RAFT.scenario)
                            && warning.contains("persists its state only in memory")))
                    .forEach(complaints::add);
        }
        return complaints;
    }

    /// The local result of each node at the end of a simulation.
    private static Map<String, String> simulate(Scenario scenario) {
        Map<String, LocalResults> results = new HashMap<>();
        for (Group group : scenario.groups()) {
            group.addresses().forEach(node -> results.put(node.host(), new LocalResults(scenario, node::equals)));
        }
        ScenarioRun.evaluate(scenario, results.values().toArray(LocalResults[]::new));
        return Maps.transformValues(
                results, result -> String.join(" ", result.answer().sentences()));
    }

    // ---- the parts of the results that do not depend on timing

    /// The phrases of each node's result that match a pattern.
    private static Function<Map<String, String>, Object> phrases(String pattern) {
        return results -> new TreeMap<>(Maps.filterValues(
                Maps.transformValues(results, result -> matches(pattern, result)), found -> !found.isEmpty()));
    }

    private static List<String> matches(String pattern, String result) {
        return Pattern.compile(pattern)
                .matcher(result)
                .results()
                .map(MatchResult::group)
                .sorted()
                .toList();
    }

    /// By how many whole seconds each clock was corrected more than one node's clock. Berkeley's average depends on the
    /// order of joining.
    private static Function<Map<String, String>, Object> correctionsRelativeTo(String reference) {
        return results -> new TreeMap<>(Maps.transformValues(
                results, result -> Math.round(correction(result) - correction(results.getOrDefault(reference, "")))));
    }

    private static double correction(String result) {
        return matches("(?<=its clock by )[-+][0-9.]+", result).stream()
                .mapToDouble(Double::parseDouble)
                .sum();
    }

    /// How many nodes know a leader, and how many different leaders they know. Who wins an election of Raft depends on
    /// timing.
    private static Object agreement(Map<String, String> results) {
        List<String> leaders = results.values().stream()
                .flatMap(result -> matches("(?<=follows )\\w+|\\w+(?= leads)", result).stream())
                .toList();
        return leaders.isEmpty()
                ? Map.of()
                : Map.of("nodes", leaders.size(), "leaders", Set.copyOf(leaders).size());
    }
}
