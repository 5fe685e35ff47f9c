package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ShortAnswersTest {

    @TempDir
    private Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" "));
    }

    /// Both streams of a command, in which any white space is one blank.
    private String brief(String line) {
        Shell.Said said = dsim(line + " --brief");
        return (said.out() + said.err()).replaceAll("[\\s\u00a0]+", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run cristian                   | -3.311 ms
        run torrent                    | 268.7 s
        measure distribution --sizes 2 | max(N F/u_s, F/d)
        run bitcoin --tx 1             | no transaction 1
        run bitcoin --output 5         | no output 5
        """)
    @Tag("proof")
    void stateAResultOnce(String command, String result) {
        String answer = brief(command);

        assertEquals(
                1,
                Pattern.compile(Pattern.quote(result)).matcher(answer).results().count(),
                answer);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring --nodes 6", "bully-coordinator-collapses --nodes 6", "berkeley --latency 20ms"})
    @Tag("proof")
    void leaveThePinnedNumbersOfALabToTheDetails(String change) {
        for (String command : List.of("run " + change + " --out saved", "replay saved", "run saved --loss 0%")) {
            String answer = brief(command);

            assertFalse(answer.contains("not tested") || answer.contains("not judged"), answer);
            dsim(command + " --details").assertSays(0, "Not tested", "not judged");
            dsim(command + " --json").assertSays(0, "\"setAside\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"mine", "ring", "ring-process-five-starts"})
    void mentionTheSkippedLimitsOfAUsersFileWhateverItsName(String name) throws IOException {
        Files.writeString(directory.resolve(name + ".yaml"), """
                stop: {at: 10s}
                nodes: {p: {run: ring, count: 4}}
                expect: [{finally: leader-agreed}, {metric: messages.bytes, max: 100000, as-written: true}]
                """);

        for (String command : List.of("run " + name + ".yaml --nodes 5 --out saved", "run saved")) {
            String answer = brief(command);

            assertTrue(answer.contains("1 check not tested") && answer.contains("messages.bytes is"), answer);
        }
    }

    /// 0.9 × 1.25 / 1.1 = 1.0227273, and three prices of 32 bits may be off by 0.000018 %.
    @Test
    void printOnlyTheDigitsOfAGainThatThePricesSupport() {
        WorkedExample.of(directory, "arbitrage").prints("gains 2.2727 %").printsWith("--narrate", "(+2.2727 %)");
    }

    @Test
    void moveBerkeleysClocksByWholeSeconds() {
        String answer = brief("run berkeley --clock kmc=-10s --clock mit=52s --crash tapmi,sols@1s --latency 0s");

        assertTrue(answer.contains("kmc -10 s +24 s +24 s +14 s mit +52 s -38 s -38 s +14 s"), answer);
        dsim("run berkeley --clock 0s,-10s,52s --narrate").assertSays(0, "by +24 s", "by -38 s");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rarest-first", "tit-for-tat", "choking", "optimistic-unchoke"})
    void areBackedByExplanationsOfBitTorrentsRules(String word) {
        dsim("explain " + word).assertSays(0, "BitTorrent");
    }

    @ParameterizedTest
    @CsvSource({"1..2, 200, 0", "1..2, 2, 2", "1..1, 200, 2"})
    void needOnlyEnoughIdentitiesForTheNodesThatDraw(String days, int given, int exitCode) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 20s}, expect: [{finally: leader-agreed}], nodes: {p: {run: bully, count: 3, identity: {days: "
                        + days + ", su-id: 1000000, p3: {days: " + given + ", su-id: 1000000}}}}}");

        assertEquals(exitCode, dsim("run s.yaml").exitCode());
    }
}
