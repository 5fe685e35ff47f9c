package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command ends with its answer, and its short form fits a terminal. */
class AnswerTest {

    @TempDir
    private Path directory;

    private String brief(String command, int columns) {
        return Shell.in(directory)
                .with("COLUMNS", Integer.toString(columns))
                .run((command + " --brief").split(" "))
                .out();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run bully-leader-crash --seed 7",
                "run bully-storm-then-calm",
                "run gossip-classroom",
                "run raft-leader-crash",
                "run arbitrage-skewed-clocks",
                "run gcd-greetings",
                "diff bully-leader-crash --change network.loss=20%",
                "sweep bully-leader-crash --seeds 1..3",
                "measure elections --sizes 4,8",
                "measure alpha --sizes 4,21 --seeds 1..2 --bootstrap 0",
                "list",
                "list bully",
                "list metrics",
                "explain bully"
            })
    void fitsATerminal(String command) {
        List<String> lines = brief(command, 80).lines().toList();

        assertTrue(lines.size() >= 5 && lines.size() < 24, String.join("\n", lines));
        assertEquals(List.of(), wider(80, lines));
    }

    @Test
    void followsANarrowTerminal() {
        assertEquals(
                List.of(), wider(60, brief("run gossip-classroom", 60).lines().toList()));
    }

    private static List<String> wider(int columns, List<String> lines) {
        return lines.stream()
                .filter(line -> line.length() > columns && !line.contains("dsim "))
                .toList();
    }

    /** The times are those of the table Timeline in the whole report. */
    @Test
    void saysWhoLeadsInEveryForm() {
        String answer = "The leader is p7 from 0.0\u00a0s, then p6 from 8.6\u00a0s, then p7 from 25.0\u00a0s.";

        for (String form : List.of("--brief", "--details", "--json")) {
            Shell.in(directory).run("run", "bully-leader-crash", form).assertSays(ExitCode.OK, answer);
        }
    }

    /** What each scenario gives as expected, in the words of its answer. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chord-original-loses-ring    | At the end, emma has no live successor: it has lost the ring.
        chord-corrected-keeps-ring   | At the end, the members form one ring.
        chord-partition              | At the end, there are 2 separate rings.
        bitcoin-peers-fail           | after 3 failed attempts.
        bitcoin-tampered-unvalidated | all nodes have the same best block, and its chain is tampered.
        torrent-free-riders          | In group free, the file reaches 5 of 5 nodes
        arbitrage-skewed-clocks      | fast 0
        uppercase-two-clients        | worst case 2040 ms after the start
        """)
    void answersTheQuestionOfAScenario(String scenario, String answer) {
        String text = brief("run " + scenario, 100).replaceAll("\\s+", " ");

        assertTrue(text.contains(answer), text);
    }

    @Test
    void listsOnlyTheRecordsThatNeedAttention() {
        Shell shell = Shell.in(directory);
        shell.run("run", "bully-leader-crash", "--seed", "1", "--out", "ada");
        shell.run("run", "ring-leader-crash", "--out", "bob");

        String text = brief("replay ada bob --against bully-leader-crash", 80);

        assertTrue(text.contains("a record of ring-leader-crash") && !text.contains("ada"), text);
        assertTrue(text.contains("1 of 2 records accepted"), text);
    }

    @Test
    void sumsUpAJournal() throws IOException {
        Shell.in(directory).run("sweep", "bully-leader-crash", "--seeds", "1..30");

        try (Stream<Path> journals = Files.list(directory.resolve("dsim-sweeps"))) {
            String text =
                    brief("replay " + directory.relativize(journals.findFirst().orElseThrow()), 80);

            assertTrue(
                    text.contains("In the journal, 30 of 30 runs passed.")
                            && text.lines().count() < 24,
                    text);
        }
    }

    @Test
    void describesEachCommandInOneLine() {
        List<String> commands = Shell.in(directory)
                .with("COLUMNS", "80")
                .run("--help")
                .out()
                .lines()
                .dropWhile(line -> !line.equals("Commands:"))
                .takeWhile(line -> !line.isEmpty())
                .toList();

        assertTrue(commands.size() > 10, commands.toString());
        assertEquals(
                List.of(),
                commands.stream().filter(line -> line.startsWith("   ")).toList());
    }

    @Test
    void showsTheCauseOfAFailure() {
        Shell.in(directory)
                .run("run", "bully-leader-crash", "--seed", "10152", "--brief")
                .assertSays(ExitCode.FAILED, "p6 and p7 lead at once", "The check 'always at-most-one-leader' fails");
    }

    @Test
    void coloursTheVerdictOnRequestOnly() {
        assertTrue(brief("run bully-leader-crash --color always", 80).contains("\u001b[1;32mPASS\u001b[0m"));
        assertFalse(brief("run bully-leader-crash", 80).contains("\u001b"));
    }

    /** No graph on four vertices gives 4.8; the half graph has no tail. */
    @Test
    void judgesEachPartOfTheClaim() {
        Shell.in(directory)
                .run("measure", "alpha", "--rules", "top-half", "--sizes", "4", "--bootstrap", "0")
                .assertSays(
                        ExitCode.OK,
                        "4.8 at four peers is not reproduced",
                        "above twenty peers is not tested: add 21 to --sizes",
                        "The power law is not reproduced");
    }

    /** By the closed forms, Bully needs n messages at best, and ring always 2n − 1. */
    @Test
    void namesTheCheapestElection() {
        Shell.in(directory)
                .run("measure", "elections", "--sizes", "4,8")
                .assertSays(
                        ExitCode.OK,
                        "In the best case, Bully is cheapest at every size.",
                        "In the worst case, ring is cheapest at every size.");
    }
}
