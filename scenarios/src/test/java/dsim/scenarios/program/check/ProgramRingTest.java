package dsim.scenarios.program.check;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.document.Answer;
import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The fact `successor` and the check `successors-right`.
class ProgramRingTest {
    private static final String SUCCESSORS =
            "{line: 'next (\\w+)', successor: $1}, {line: '(\\w+)>(\\w+)', successor: $2, key: $1}";
    private static final String WATCH = "watch: [{line: 'id (\\w+)', id: $1}, " + SUCCESSORS + "]";
    private static final String FINALLY = "expect: [{finally: successors-right}]";

    private final Transcripts transcripts;

    ProgramRingTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            id 2, next 9 / id 9, next 12 / id 12, next 2                | PASS
            id 2, next 12 / id 9, next 12 / id 12, next 2               | FAIL
            id 2, next 12, next 9 / id 9, next 12 / id 12, next 2       | PASS
            id 2, 3>9 9>9 10>12 / id 9, 13>2 / id 12, 0>2               | PASS
            id 2, 3>9 9>12 10>12 / id 9, 13>2 / id 12, 0>2              | FAIL
            id 2, next 9 and 10>9 / id 9, next 12 / id 12, next 2       | FAIL
            id 0a, 0b>10 / id 10, 11>FF / id ff, 00>0a                  | PASS
            id 0x0a, 11>16 / id 0x10, 17>10                             | PASS
            id 2, next 12 / @ 3 & id 9 & next 12 / id 12, next 2        | VACUOUS
            id 2, @ 4 & next 12 / @ 3 & id 9 & next 12 / id 12, next 2  | FAIL
            id 2, next 9, @ 4 & next 12 / id 9, -, exit 0 / id 12, next 2 | PASS
            id 2, next 9 / id 9, -, exit 0 / id 12, next 2              | VACUOUS
            id 2, next 9 / id 9                                         | VACUOUS
            id 2, next 9 / id 9, next None                              | VACUOUS
            id 2, next 9 / id 9, next 2 / next 2                        | VACUOUS
            id 2, next 9 / id 9, next 2 / id 9, next 2                  | VACUOUS
            id 2, next 2                                                | VACUOUS
            """)
    void judgesTheLastStatements(String steps, Status outcome) throws IOException {
        assertOutcome(outcome, transcripts.run(steps, WATCH, FINALLY));
    }

    @ParameterizedTest
    @CsvSource({"next 9, false", "3>9, true"})
    void speaksOfFingersOnlyIfANodeHasPrintedOne(String statement, boolean hasFinger) throws IOException {
        RunResult result = transcripts.run("id 2, " + statement + " / id 9, next 2", WATCH, FINALLY);

        assertEquals(
                hasFinger, Answer.in(result.sections()).sentences().toString().contains("fingers"));
    }

    /// The oracle walks round the ring, one identifier at a time.
    @ParameterizedTest
    @ValueSource(ints = {10, 16})
    void passesRightTablesAndFailsEachWrongFinger(int radix) throws IOException {
        Random random = new Random(radix);
        for (int round = 0; round < 10; round++) {
            List<Integer> ids = random.ints(0, 256).distinct().limit(5).boxed().toList();

            assertOutcome(Status.PASS, transcripts.run(tables(ids, radix, -1), WATCH, FINALLY));
            assertOutcome(Status.FAIL, transcripts.run(tables(ids, radix, random.nextInt(8)), WATCH, FINALLY));
        }
    }

    private static String tables(List<Integer> ids, int radix, int wrongFinger) {
        return ids.stream()
                .map(id -> "id " + Integer.toString(id, radix) + ", "
                        + IntStream.range(0, 8)
                                .mapToObj(finger -> {
                                    int start = (id + (1 << finger)) % 256;
                                    int owner = owner(ids, start);
                                    int named = finger == wrongFinger ? owner(ids, owner + 1) : owner;
                                    return Integer.toString(start, radix) + ">" + Integer.toString(named, radix);
                                })
                                .collect(Collectors.joining(" ")))
                .collect(Collectors.joining(" / "));
    }

    private static int owner(List<Integer> ids, int key) {
        return ids.contains(key % 256) ? key % 256 : owner(ids, key + 1);
    }

    @Test
    void aFailureShowsTheLineAndTheRightSuccessor() throws IOException {
        RunResult result = transcripts.run("id 2, finger 3>12 / id 9, next 12 / id 12, next 2", WATCH, FINALLY);

        assertThat(result.verdicts().getFirst().explanation()).contains("finger 3>12", "it is 9");
    }

    @Test
    void aFailureShowsTheIdsAsTheProgramsPrintThem() throws IOException {
        RunResult result = transcripts.run("id 0x2, 0x3>0x2 / id 0x10, next 0x2", WATCH, FINALLY);

        assertThat(result.verdicts().getFirst().explanation()).contains("the ring 0x2, 0x10 it is 0x10");
    }

    @ParameterizedTest
    @CsvSource({"9, PASS", "2, FAIL"})
    void aClientNamesTheOwnerOfAKeyAndExits(int owner, Status outcome) throws IOException {
        assertOutcome(
                outcome,
                transcripts.run(
                        "id 2 / id 9 / -, 5>" + owner + " & exit 0",
                        "{stop: {at: 5s}, nodes: {p: {python: p.py, count: 2, watch: [{line: 'id (.+)', id: $1}]},"
                                + " client: {python: p.py, watch: [" + SUCCESSORS + "]}}, " + FINALLY + "}"));
    }

    /// The program with the id 2 shares the ring with one of dsim's own members, which has the id 20.
    @ParameterizedTest
    @CsvSource({"20, PASS", "2, FAIL"})
    void theMembersOfDsimBelongToTheRing(int successor, Status outcome) throws IOException {
        assertOutcome(
                outcome,
                transcripts.run(
                        "id 2, next " + successor,
                        "{stop: {at: 5s}, nodes: {p: {python: p.py, " + WATCH + "},"
                                + " own: {run: chord, params: {bits: 6, ids: [20]}}}, " + FINALLY + "}"));
    }

    /// The node with the id 9 crashes at 5 s.
    @ParameterizedTest
    @CsvSource({"@ 7 & next 12, PASS", "@ 7 & next 9, FAIL", "@ 7 & next 9 & @ 12 & next 12, FAIL", "-, VACUOUS"})
    void aDeadlineWaitsForTheRepair(String afterCrash, Status outcome) throws IOException {
        assertOutcome(
                outcome,
                transcripts.run(
                        "id 2, next 9, " + afterCrash + " / id 9, next 12 / id 12, next 2",
                        WATCH,
                        "faults: [{at: 5s, crash: p2}], expect: [{eventually: successors-right, within: 4s, after: crash}]"));
    }

    @Test
    void aFailureSaysThatANodeCountsUntilItExits() throws IOException {
        RunResult result = transcripts.run("id 2, @ 4 & next 12 / id 9, goodbye / id 12, next 2", WATCH, FINALLY);

        assertOutcome(Status.FAIL, result);
        assertThat(result.verdicts().getFirst().explanation()).contains("counts until it exits or crashes");
    }
}
