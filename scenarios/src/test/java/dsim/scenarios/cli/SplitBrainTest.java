package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Two leaders on different sides of a partition are no handover. The nodes allow 30 s or more for a handover, so no
/// overlap of these runs fails by its length.
class SplitBrainTest {

    private static final String SPLIT = "{at: 5s, for: 10s, partition: [[n1, n2], all]}";

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fail | {at: 5s, for: 10s, partition: [[n1, n2], all]}
        fail | {at: 5s, for: 10s, partition: [[n1, n2], [n3], [n4, n5]]}
        fail | {at: 5s, partition: [[n1, n2], all]}, {at: 15s, heal: all}
        fail | {at: 1s, for: 9s, crash: n5}, {at: 9s, for: 6s, partition: [[n5], all]}
        pass | {at: 1s, for: 9s, crash: n5}
        pass | {at: 1s, for: 9s, crash: n5}, {at: 9s, for: 100ms, partition: [[n5], all], may-be-idle: true}
        pass | {at: 1s, for: 9s, crash: n5}, {at: 9s, partition: [[n5], all], may-be-idle: true}, {at: 9500ms, heal: all}
        pass | {at: 1s, for: 9s, crash: n5}, {at: 9s, for: 2s, partition: [[n1], [n2]], may-be-idle: true}
        pass | {at: 1s, for: 9s, pause: n5}, {at: 9s, for: 1200ms, partition: [[n5], all], may-be-idle: true}
        pass | {at: 5s, for: 10s, cut: {from: n5, to: [n1, n2, n3, n4]}}
        """)
    void failsOnlyIfANodeTakesTheLeadBehindAPartition(String verdict, String faults) throws IOException {
        JsonNode run = run(faults, "{always: at-most-one-leader}, {sometimes: two-leaders}");

        assertThat(run.get("verdict").asString())
                .as(run.get("checks").toString())
                .isEqualTo(verdict);
    }

    @Test
    void namesThePartition() throws IOException {
        JsonNode run = run(SPLIT, "{always: at-most-one-leader}");

        assertThat(run.at("/checks/0/says").asString())
                .contains("n5 (5)", "n2 (2)", "partition {blocks: [[n1, n2], all]}");
    }

    @Test
    void holdsAgainAfterOneLeaderHasSteppedDown() throws IOException {
        JsonNode run = run(SPLIT, "{finally: at-most-one-leader}, {sometimes: two-leaders}");

        assertThat(run.get("verdict").asString()).isEqualTo("pass");
    }

    /// One of three leaders crashes, and the other two are still apart at the end.
    @ParameterizedTest
    @CsvSource({"n1", "n2", "n5"})
    void lastsWhileAnyTwoLeadersAreApart(String crashed) throws IOException {
        JsonNode run = run(
                "{at: 30s, partition: [[n1], [n2], all]}, {at: 39900ms, crash: " + crashed + "}",
                "{finally: at-most-one-leader}");

        assertThat(run.get("verdict").asString()).isEqualTo("fail");
    }

    private JsonNode run(String faults, String checks) throws IOException {
        Files.writeString(directory.resolve("split.yaml"), """
            stop: {at: 40s}
            network: {latency: 20ms..60ms}
            nodes:
              n: {run: ring, count: 5, params: {probe-every: 1s, initial-leader: highest, coordinator-within: 30s}}
            faults: [%s]
            expect: [%s]
            """.formatted(faults, checks));
        return JsonMapper.shared()
                .readTree(Shell.in(directory).run("run", "split.yaml", "--json").out());
    }
}
