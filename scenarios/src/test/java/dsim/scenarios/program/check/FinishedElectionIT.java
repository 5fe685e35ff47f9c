package dsim.scenarios.program.check;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.check.Doubt;
import dsim.document.Answer;
import dsim.document.Status;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.program.ProgramLab;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.RunReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An election whose programs exit in agreement has a winner, and only the gaps before their exit.
class FinishedElectionIT {

    /// After the id, an argument such as `1.5:3` names the leader 3 at 1.5 s. At a time without a leader, the program
    /// exits.
    private static final String SCRIPTED = """
            import sys, time
            start = time.monotonic()
            print("Id is", sys.argv[1])
            for step in sys.argv[2:]:
                at, _, leader = step.partition(":")
                time.sleep(max(0, start + float(at) - time.monotonic()))
                if leader: print("Leader is", leader)
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        the winner exits last           | 1:2       | 1:2 2 | PASS    | p2 |
        the winner exits first          | 1:2 2.2   | 1:2 2 | PASS    | p2 |
        the winner exits as it wins     | 1.1:2     | 1:2   | PASS    | p2 |
        a follower stays for long       | 1:2 12    | 1:2 2 | PASS    | p2 | 10 s
        a successor wins after a gap    | 1:2 5:1 6 | 1:2 2 | VACUOUS | p1 | 3 s
        a successor exits as it wins    | 1:2 5:1   | 1:2 2 | VACUOUS | p1 | 3 s
        a follower never exits          | 1:2 99    | 1:2 2 | FAIL    |    | 28 s
        the programs exit in dispute    | 1:1 2     | 1:2 2 | FAIL    |    | 28 s
        """)
    @Tag("proof")
    void namesTheWinnerAndTellsRealGaps(
            String name, String first, String second, Status verdict, String winner, String gap) throws IOException {
        ProgramLab lab = new ProgramLab(directory).with("node.py", SCRIPTED);
        String watch = "watch: [{line: 'Leader is (\\d+)', leader: $1}, {line: 'Id is (\\d+)', id: $1}]";
        String nodes = "nodes:\n  p1: {python: 'node.py 1 " + first + "', " + watch + "}\n  p2: {python: 'node.py 2 "
                + second + "', " + watch + "}\n";

        RunResult checked =
                lab.run(nodes + "expect: [{finally: leader-agreed}]").result();
        List<String> answer = Answer.in(
                        new RunReport(lab.run(nodes).result()).document().sections())
                .sentences();

        assertThat(checked.outcome()).isEqualTo(verdict);
        assertThat(parts(answer, "(\\w+) wins .*")).isEqualTo(winner == null ? List.of() : List.of(winner));
        assertThat(parts(answer, ".*no node leads for (\\S+ s).*")).isEqualTo(gap == null ? List.of() : List.of(gap));
    }

    @Test
    void claimsNoAgreementIfAProgramGivesUp() throws IOException {
        ProgramLab lab = new ProgramLab(directory)
                .with("winner.py", "print('Id is 2'); print('Leader is 2')")
                .with("loser.py", "raise SystemExit('nobody was announced')");
        String watch = "watch: [{line: 'Leader is (\\d+)', leader: $1}, {line: 'Id is (\\d+)', id: $1}]";

        RunResult run = lab.run("nodes:\n  p1: {python: loser.py, " + watch + "}\n  p2: {python: winner.py, " + watch
                        + "}\nexpect: [{finally: leader-agreed}]")
                .result();

        assertThat(run.outcome()).isEqualTo(Status.VACUOUS);
        assertThat(run.doubts().all()).extracting(Doubt::kind).containsExactly(Doubt.Kind.EXIT);
        assertThat(JsonPrinter.print(new RunReport(run).document()))
                .contains("p2 wins", "with status 1")
                .doesNotContain("in agreement", "all programs");
    }

    private static List<String> parts(List<String> sentences, String pattern) {
        return sentences.stream()
                .filter(sentence -> sentence.matches(pattern))
                .map(sentence -> sentence.replaceAll(pattern, "$1"))
                .toList();
    }
}
