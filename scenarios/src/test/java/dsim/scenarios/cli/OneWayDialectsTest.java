package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The gossip lab in the dialects whose peers take their neighbours without asking them.
class OneWayDialectsTest {

    @TempDir
    private Path directory;

    private JsonNode run(String options) {
        String command = "run gossip --json --set faults=[] --set stop={at:\t90s} --nodes 6 " + options;
        return JsonMapper.shared()
                .readTree(Shell.in(directory).run(command.split(" ", -1)).out());
    }

    /// With the top half, the k-th peer takes ⌊k/2⌋ neighbours, so six peers have nine links.
    @ParameterizedTest
    @ValueSource(strings = {"json", "json --messages 0", "ping", "handout"})
    void aLinkCountsIfOnePeerUsesIt(String dialect) {
        JsonNode metrics = run("--dialect " + dialect).get("metrics");

        assertThat(metrics.at("/overlay.edges/value").asInt()).isEqualTo(9);
        assertThat(metrics.at("/overlay.components/value").asInt()).isEqualTo(1);
    }

    /// The first peer originates a message before the second peer has sent it anything.
    @ParameterizedTest
    @CsvSource({
        "--dialect json --messages 2, true",
        "--dialect ping --messages 2, true",
        "--dialect handout --messages 2 --crash peer1@16.13s, false",
        "--dialect ping --messages 2 --gossip-after 40s, false"
    })
    void theAnswerBlamesTheDirectionOnlyIfItHasStoppedAMessage(String options, boolean isBlamed) {
        String answer = run(options).get("answer").toString();

        assertThat(answer.contains("peer1 did not yet know that peer2 had chosen it"))
                .as(answer)
                .isEqualTo(isBlamed);
    }
}
