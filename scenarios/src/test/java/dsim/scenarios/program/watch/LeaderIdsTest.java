package dsim.scenarios.program.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.process.Transcripts;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Generated elections without a rule for `id`. The running node with the highest id leads, and two of five nodes
/// crash.
class LeaderIdsTest {
    private static final int NODES = 5;
    private static final int ELECTIONS = Integer.getInteger("plans", 12);
    private static final String WATCH = "watch: [{line: is me, leader: self}, {line: 'is ([0-9]+)', leader: $1}]";

    private final Transcripts transcripts;

    LeaderIdsTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    /// Plays three rounds, at 2 s, 6 s and 10 s. The nodes learn the result of a round at different times.
    ///
    /// @param firstCrash the earliest time of a crash, in seconds
    /// @param isCorrect if false, the followers name a crashed node in the last round
    private Status outcome(List<Integer> ids, String arguments, int firstCrash, long seed, boolean isCorrect)
            throws IOException {
        Random random = new Random(seed);
        List<Integer> byRank = IntStream.range(0, NODES)
                .boxed()
                .sorted(Comparator.comparingInt(node -> -ids.get(node)))
                .toList();
        int first = random.nextInt(2);
        List<Integer> victims = List.of(byRank.get(first), byRank.get(random.nextInt(first + 1, NODES)));
        Map<Integer, Double> crashes = Maps.toMap(victims, _ -> random.nextInt(firstCrash, 10) + 0.25);
        int dead = victims.get(random.nextInt(2));
        List<String> nodes = new ArrayList<>();
        for (int node = 0; node < NODES; node++) {
            List<String> steps = new ArrayList<>();
            for (int round : List.of(2, 6, 10)) {
                int leader = byRank.stream()
                        .filter(each -> crashes.getOrDefault(each, 99.0) > round)
                        .findFirst()
                        .orElseThrow();
                int named = isCorrect || round < 10 ? leader : dead;
                steps.add("@ " + (round + random.nextInt(50) / 100.0) + " & is "
                        + (node == leader ? "me" : ids.get(named)));
            }
            nodes.add(String.join(" & ", steps));
        }
        List<String> faults =
                Lists.transform(victims, node -> "{at: " + crashes.get(node) + "s, crash: p" + (node + 1) + "}");
        return transcripts
                .run(
                        String.join(" / ", nodes),
                        "{stop: {at: 15s}, nodes: {p: {python: 'p.py %s', count: %d, %s}}, faults: %s, expect: [{finally: leader-agreed}]}"
                                .formatted(arguments, NODES, WATCH, faults))
                .outcome();
    }

    /// If small ids appear in no command line, dsim needs one undisturbed round. Without it, a wrong election can print
    /// exactly the lines of a correct election with the ids 1 to n.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 2 3 4 5      | ''    | 0 | true
            1 2 3 4 5      | {n}   | 0 | true
            0 1 2 3 4      | {n-1} | 0 | true
            5 4 3 2 1      | {6-n} | 0 | true
            0 1 2 3 4      | {n}   | 3 | false
            5 4 3 2 1      | {n}   | 3 | false
            71 18 93 40 56 | {n}   | 0 | false
            """)
    @Tag("proof")
    void followersOfADeadNodeNeverPassAndACorrectElectionNeverFails(
            String written, String arguments, int firstCrash, boolean mustPass) throws IOException {
        List<Integer> ids =
                Splitter.on(' ').splitToStream(written).map(Integer::valueOf).toList();
        for (long seed : new Random(1).longs(ELECTIONS).toArray()) {
            Status correct = outcome(ids, arguments, firstCrash, seed, true);

            assertTrue(
                    correct == Status.PASS || (correct == Status.VACUOUS && !mustPass), correct + " with seed " + seed);
            assertNotEquals(Status.PASS, outcome(ids, arguments, firstCrash, seed, false), "seed " + seed);
        }
    }

    /// In the last row, either p2 leads too, or the ids begin at 0.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            is 3 / is 3 / is 3                                  | PASS
            is 3 / is 3 / is me, is 3                           | PASS
            @ 6 & is 3 / is me & @ 6 & is 3 / @ 5 & is me, is 3 | PASS
            is 3 / is 2 / is me, is 3                           | FAIL
            is 3 / is 2 / is 3                                  | FAIL
            is 2 / is 2 / is me                                 | VACUOUS
            """)
    void aNodeThatNamesItsOwnNumberLeadsDespiteARuleForSelf(String steps, Status outcome) throws IOException {
        assertEquals(
                outcome,
                transcripts
                        .run(steps, WATCH, "expect: [{finally: leader-agreed}]")
                        .outcome());
    }

    /// p3 says that it leads, and p2 names its own number. Only the earlier lines can tell whether 2 means p2 or p3.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            @ 7 & is 2 / @ 7 & is 2 / is me                     | 0s | VACUOUS
            @ 7 & is 2 / @ 6 & is me, @ 7 & is 2 / is me        | 0s | VACUOUS
            @ 7 & is 2 / @ 7 & is me & is 2 / is me             | 0s | FAIL
            is 3, @ 7 & is 2 / is 3, @ 7 & is 2 / is me         | 5s | FAIL
            is 2, is 3, @ 7 & is 2 / is 2, is 3, @ 7 & is 2 / is me | 5s | FAIL
            -, is 2 / is me, is 2 / -, is me                    | 5s | VACUOUS
            is 2 / is 2 / -, is me                              | 5s | VACUOUS
            """)
    void aLeaderThatIsCutOffPassesOnlyIfTheIdsAreKnown(String steps, String cutAt, Status outcome) throws IOException {
        for (String check : List.of("finally: leader-agreed", "always: at-most-one-leader")) {
            String rest = "faults: [{at: %s, partition: [p3, all], may-be-idle: true}], expect: [{%s}]"
                    .formatted(cutAt, check);

            assertEquals(outcome, transcripts.run(steps, WATCH, rest).outcome(), check);
        }
    }

    /// The leader crashes at 5 s, and the role tells which node that is. At 7 s, the others may name a new leader.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {n-1}          | is 3             | p4     | FAIL
            {n-1}          | is 3, @ 7 & is 2 | p4     | PASS
            {n-1}          | is 3, @ 7 & is 2 | leader | PASS
            {n-1} {6000+n} | is 3, @ 7 & is 2 | p3     | FAIL
            {5-n}          | is 4, @ 7 & is 3 | p1     | PASS
            {5-n}          | is 4             | p1     | FAIL
            {n-1}          | is 4, @ 7 & is 3 | p4     | PASS
            {n%4+1} {n}    | is 4, @ 7 & is 3 | p4     | PASS
            {n%4+1} {n}    | is 4             | p4     | FAIL
            {n-1} {5-n}    | is 3             | p4     | VACUOUS
            """)
    void anArgumentGivesTheIdsAlsoWithoutARuleForSelf(String arguments, String steps, String victim, Status outcome)
            throws IOException {
        String scenario = """
                stop: {at: 15s}
                nodes: {p: {python: 'p.py %s', count: 4, watch: [{line: 'is ([0-9]+)', leader: $1}]}}
                faults: [{at: 5s, crash: %s}]
                expect: [{finally: leader-agreed}]
                """.formatted(arguments, victim);

        assertEquals(
                outcome,
                transcripts
                        .run(String.join(" / ", Collections.nCopies(4, steps)), scenario)
                        .outcome());
    }

    /// In the first row, p3 may have the id 2 and go on leading beside p2. In the others, a node really gives way.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -, is 2, is 1 / -, is 2, is me & is 1 / is me & is 2  | VACUOUS
            -, is 3 / is me & @ 2.1 & is 3 / -, is me             | PASS
            is me & @ 1.2 & is 2 & @ 1.3 & is 3 / is me & @ 1.1 & is 3 / is me | PASS
            is 3 / is 3, is me & nap 0.1 & is 3 / is me           | PASS
            """)
    void aWinnerThatNamesAnotherNumberMayMeanItself(String steps, Status outcome) throws IOException {
        assertEquals(
                outcome,
                transcripts
                        .run(steps, WATCH + ", handover: 1s", "expect: [{always: at-most-one-leader}]")
                        .outcome());
    }

    /// A number that cannot be a port may be the id of any node.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            6003, 6009 / 6003, 6009 / 6003, 6009             | FAIL
            localhost:6009 / localhost:6009 / localhost:6009 | FAIL
            127.0.0.1:6009 / 127.0.0.1:6009 / 127.0.0.1:6009 | FAIL
            6009 / 6009 / 6008                               | FAIL
            6009 / - / -                                     | FAIL
            6009 / 6009 / -                                  | FAIL
            309 / 309 / -                                    | VACUOUS
            """)
    void anAddressThatNoNodeHasBoundIsNoLeader(String steps, Status outcome) throws IOException {
        assertEquals(
                outcome,
                transcripts
                        .run(steps, "watch: [{line: '(.+)', leader: $1}]", "expect: [{finally: leader-agreed}]")
                        .outcome());
    }

    /// From the start until 5 s, the nodes agree only if 309 is the id of one of them. Afterwards they do not agree.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            finally: leader-agreed, within: 28s    | VACUOUS
            finally: leader-agreed, within: 20s    | FAIL
            eventually: leader-agreed, within: 10s | VACUOUS
            eventually: leader-agreed              | VACUOUS
            sometimes: leader-agreed               | VACUOUS
            """)
    void aDoubtWithinTheTimeAllowedIsNoFailure(String check, Status outcome) throws IOException {
        assertEquals(
                outcome,
                transcripts
                        .run(
                                "is 309 / is 309 / is 309, @ 5 & is 308",
                                "watch: [{line: 'is (\\d+)', leader: $1}]",
                                "expect: [{" + check + "}]")
                        .outcome());
    }

    @Test
    void aStateThatWasNeverInDoubtStillFails() throws IOException {
        assertEquals(
                Status.FAIL,
                transcripts
                        .run(
                                "is 1 / is 2 / is 3",
                                "watch: [{line: 'is (\\d+)', leader: $1}]",
                                "expect: [{sometimes: leader-agreed}]")
                        .outcome());
    }

    @Test
    void theAdviceOnADoubtLeadsToAVerdict() throws IOException {
        String steps = "hello, is 3 / hello, is me / -";
        String rest = "faults: [{at: 200ms, crash: p3}], expect: [{finally: leader-agreed}]";
        String rule = "id: \"{n}\"";

        assertTrue(transcripts
                .run(steps, WATCH, rest)
                .verdicts()
                .getFirst()
                .advice()
                .contains(rule));
        assertEquals(
                Status.FAIL,
                transcripts
                        .run(steps, WATCH.replace("[{", "[{line: hello, " + rule + "}, {"), rest)
                        .outcome());
    }

    @ParameterizedTest
    @CsvSource({
        "leader-agreed, is 3, 0",
        "leader-agreed, is 30, 1",
        "has-leader, is 3, 0",
        "leader-agreed, is 3 & @ 5 & is me, 1"
    })
    void aFailureQuotesTheExitOfTheLeader(String check, String second, int status) throws IOException {
        Verdict verdict = transcripts
                .run("is 3 / " + second + " / is me, exit " + status, WATCH, "expect: [{finally: " + check + "}]")
                .verdicts()
                .getFirst();

        assertEquals(
                List.of(new ProgramObservation.Exited(status)), Lists.transform(verdict.facts(), TraceEvent::subject));
        assertTrue(verdict.explanation().contains("p3 has exited"), verdict.explanation());
        assertFalse(verdict.explanation().contains("'id'"), verdict.explanation());
    }
}
