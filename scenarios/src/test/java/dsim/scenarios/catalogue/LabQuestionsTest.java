package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Sets;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A lab's verdict answers the question on the command line. The questions are generated; `-Dquestions=50` asks more.
class LabQuestionsTest {

    private static final int QUESTIONS = Integer.getInteger("questions", 2);

    /// The checks whose verdict an early restart rightly changes, by lab and node. For all other checks, the restart
    /// must be harmless.
    private static final Map<String, List<String>> CHANGED_BY_RESTART = Map.of(
            // The restarted client has forgotten the request that was lost.
            "uppercase-datagram-lost unlucky", List.of("finally answered"),
            // The client asks only once, and its request meets the crash.
            "gcd-greetings g", List.of("finally members-greeted"),
            // This check only says whether an election was restarted, which the member's return causes.
            "gcd-birthday-election student2", List.of("finally election-restarted"),
            // Slaves and the server's clients connect only once.
            "berkeley-lab master", List.of("finally clocks-agree"),
            "torrent-server-against-peers server",
                    List.of("finally clients-complete", "finally running-clients-complete"),
            // The feed sends its table once to each address, so the restarted detector gets no prices.
            "arbitrage-bellman-ford detector", List.of("finally feed-heard"),
            // The proof of Chord assumes that the first r + 1 members never fail, and this check tests that assumption.
            "chord-lab n1", List.of("finally stable-base"),
            "chord-lab n3", List.of("finally stable-base"));

    /// The checks for which an early restart changes what a later fault really does, by lab and node.
    private static final Map<String, List<String>> CHANGED_LATER = Map.of(
            // The lab sends no request to a node that has restarted, so the later fault holds none up.
            "chord-lab n1", List.of("finally requests-done"),
            // peer3 loses its only link, so no peer has the duty to report its crash.
            "gossip-lab peer1", List.of("finally dead-reported", "finally no-unreported-deaths"));

    /// A lab, with its times in milliseconds.
    ///
    /// @param started a time at which the victims have started
    /// @param length how long the unchanged lab runs
    /// @param victims the nodes that faults hit
    record Lab(String command, int started, int length, List<String> victims) {

        String name() {
            return command.replaceFirst(" .*", "");
        }

        @Override
        public String toString() {
            return command;
        }
    }

    private record Question(String option, String node, int at, int lasting) {

        /// Every second fault begins shortly before the lab's usual end. A third of the faults never end.
        static Question draw(Lab lab, int number, int earliest) {
            Random random = new Random(31L * lab.command.hashCode() + 1_000_003L * number);
            int span = lab.length - earliest;
            return new Question(
                    (number + 1) % 4 >= 2 ? "--crash" : "--partition",
                    lab.victims.get(random.nextInt(lab.victims.size())),
                    lab.length - 1 - random.nextInt(number % 2 == 0 ? span / 15 : span),
                    number % 3 == 0 ? 0 : 1 + random.nextInt(lab.length));
        }

        @Override
        public String toString() {
            return " " + option + " " + node + "@" + at + "ms" + (lasting == 0 ? "" : "+" + lasting + "ms");
        }
    }

    @TempDir
    private Path directory;

    static Stream<Lab> labs() {
        return Stream.of(
                new Lab("uppercase-datagram-lost", 2_100, 10_000, List.of("server", "lucky", "unlucky")),
                new Lab("gcd-greetings", 1_001, 10_000, List.of("m1", "client", "g", "late")),
                new Lab("gcd-birthday-election", 2_000, 30_000, List.of("student5", "student2", "gcd")),
                new Lab("arbitrage-bellman-ford", 100, 10_000, List.of("feed", "detector")),
                new Lab("chord-lab --nodes 5", 16_000, 120_000, List.of("n5", "n1", "n3")),
                new Lab("bitcoin-lab --set nodes.client.params.height=5", 1, 2_000, List.of("client", "peer")),
                new Lab(
                        "gossip-lab --nodes 6 --set nodes.peer.params.messages=3",
                        14_000,
                        150_000,
                        List.of("peer5", "peer1", "seed2")),
                new Lab("cristian-lab", 1, 10_000, List.of("phone", "server")),
                new Lab("berkeley-lab", 100, 20_000, List.of("kmc", "master")),
                new Lab("ring-process-five-starts", 1_300, 6_000, List.of("p8", "p5", "p3")),
                new Lab(
                        "torrent-server-against-peers --nodes client=2 --nodes peer=2",
                        100,
                        300_000,
                        List.of("peer1", "client1", "seed", "server", "tracker")));
    }

    @Test
    void aLeaderThatIsCutOffLateStillCausesTwoLeaders() {
        assertEquals(
                "fail",
                run("gcd-birthday-election --partition student5@28s")
                        .get("verdict")
                        .asString());
    }

    /// This partition is so short that only the neighbours of peer5 miss three replies.
    @Tag("proof")
    @Test
    void aRestartedPeerCanBeFalselyDeclaredDead() {
        assertEquals(
                List.of("always no-false-deaths"),
                failedChecks(run("gossip-lab --crash peer5@20s+1s --partition peer5@90s+39s")));
    }

    @Test
    void anExplicitEndWins() {
        assertEquals(29_000, millis(run("gcd-birthday-election --partition student5@28s --until 29s")));
    }

    @ParameterizedTest
    @MethodSource("labs")
    @Tag("proof")
    void eachFaultEndsAndMoreTimeChangesNoVerdict(Lab lab) {
        assertAll(IntStream.range(0, QUESTIONS).mapToObj(number -> () -> {
            Question question = Question.draw(lab, number, lab.started);
            String command = lab.command + question;

            JsonNode report = run(command);
            JsonNode longer = run(command + " --until " + (millis(report) + 2L * lab.length + 120_000) + "ms");

            assertTrue(millis(report) >= question.at + question.lasting, command);
            assertEquals(longer.get("verdict"), report.get("verdict"), command);
            assertEquals(failedChecks(longer), failedChecks(report), command);
        }));
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource({"labs", "otherAlgorithms"}))
    @Tag("proof")
    void aHarmlessRestartChangesNoVerdictOnALaterFault(Lab lab) {
        String plain = lab.command + " --until " + 5 * lab.length / 2 + "ms" + allChecks(lab);
        Set<String> failedAnyway = Set.copyOf(failedChecks(run(plain)));

        assertAll(lab.victims.stream().map(node -> () -> {
            String restarted = plain + new Question("--crash", node, lab.started, 10);
            String key = lab.name() + " " + node;
            List<String> changed = CHANGED_BY_RESTART.getOrDefault(key, List.of());
            assertEquals(
                    Set.copyOf(changed),
                    Sets.symmetricDifference(failedAnyway, Set.copyOf(failedChecks(run(restarted)))),
                    restarted);

            List<String> known = Stream.concat(changed.stream(), CHANGED_LATER.getOrDefault(key, List.of()).stream())
                    .toList();
            for (String later : laterFaults(lab, node)) {
                assertEquals(
                        failedExcept(known, plain + later), failedExcept(known, restarted + later), restarted + later);
            }
        }));
    }

    /// A node that is cut off suspects all others, which can hide how a check treats the node itself. So the node is
    /// also paused.
    private static List<String> laterFaults(Lab lab, String node) {
        int planned = lab.command.contains("faults=[]")
                ? 0
                : scenario(lab).faults().entries().size();
        String pause = " --set faults[" + planned + "]={'at':'" + 3 * lab.length / 4 + "ms','pause':'" + node + "'}";
        return Stream.concat(
                        Stream.of(pause),
                        IntStream.range(0, QUESTIONS)
                                .mapToObj(number -> Question.draw(lab, number, lab.length / 2))
                                .filter(question -> question.node.equals(node))
                                .map(Question::toString))
                .toList();
    }

    private List<String> failedExcept(List<String> known, String command) {
        return failedChecks(run(command)).stream()
                .filter(check -> !known.contains(check))
                .toList();
    }

    static Stream<Lab> otherAlgorithms() {
        return Stream.of(
                new Lab("raft-leader-crash --set faults=[]", 10, 6_000, List.of("n2")),
                new Lab("gossip-classroom --nodes 4 --set faults=[]", 1_500, 150_000, List.of("peer1")));
    }

    /// The option that demands every check of a lab's algorithms, also the checks that the lab does not use.
    private static String allChecks(Lab lab) {
        return scenario(lab).algorithms().stream()
                .flatMap(algorithm -> algorithm.checks().stream())
                .map(check -> "{'finally':'" + check.name() + "'}")
                .distinct()
                .collect(Collectors.joining(",", " --set expect=[", "]"));
    }

    private static Scenario scenario(Lab lab) {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();
        return new ScenarioReader(registry)
                .read(lab.name() + ".yaml", registry.scenarios(), Overrides.none())
                .orThrow();
    }

    private JsonNode run(String command) {
        Shell.Said said = Shell.in(directory).run(("run --json " + command).split(" "));
        assertTrue(said.out().contains("\"verdict\""), command + ": " + said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private static long millis(JsonNode report) {
        return report.get("virtualNanos").asLong() / 1_000_000;
    }

    private static List<String> failedChecks(JsonNode report) {
        return report.get("checks")
                .valueStream()
                .filter(check -> !check.get("holds").asBoolean())
                .map(check -> check.get("name").asString())
                .toList();
    }
}
