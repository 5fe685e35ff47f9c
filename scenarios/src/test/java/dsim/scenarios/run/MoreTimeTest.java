package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A run leaves a deadline open, or advises more time, only if more time could change its result.
class MoreTimeTest {
    @TempDir
    private Path directory;

    private JsonNode run(String arguments) {
        return new ObjectMapper()
                .readTree(Shell.in(directory)
                        .run(("run --json " + arguments).split(" "))
                        .out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ring-process-five-starts --set network.loss=5% --seed 847            | fail
            ring-process-five-starts --set network.loss=5% --seed 847 --until 4s | fail
            ring-process-five-starts --set network.loss=1% --until 1050ms        | vacuous
            ring-process-five-starts --set network.loss=1% --until 500ms         | vacuous
            ring-process-five-starts --until 4s                                  | pass
            """)
    void anElectionMissesItsDeadlineAsSoonAsItHasDied(String arguments, String verdict) {
        String deadline = " --set expect=[{'eventually':'leader-agreed','within':'5s'}]";

        assertEquals(verdict, run(arguments + deadline).get("verdict").asString());
    }

    /// The oracle is the same run with more time.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gossip-classroom --set network.loss=10%                            | 70s..75s
            gossip-classroom --set network.loss=10%                            | 120s..200s
            cristian-lab --set network.loss=100%                               | 10s..30s
            chord-join-and-query --set nodes.n.count=20                        | 60100ms..60200ms
            torrent-server-against-peers --set nodes.peer.count=2              | 50s..100s
            """)
    @Tag("proof")
    void moreTimeIsAdvisedIfItHelps(String arguments, String limits) {
        JsonNode report = run(arguments + " --set stop.done-between=" + limits);
        JsonNode longer = run(arguments + " --set stop.done-between=100s..400s");

        assertEquals("fail", report.get("verdict").asString());
        assertEquals(
                longer.get("verdict").asString().equals("pass"),
                report.get("answer").toString().contains("done-between"));
    }
}
