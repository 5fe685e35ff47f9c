package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Each group that needs a file has its own part of `distribution.time`.
class GroupTimesTest {

    private static final String LAB = "torrent --size 1MiB --nodes client=4 --set stop.at=20s --nodes peer=";

    /// The seconds that the server or the seed needs to send one copy at 10 Mbit/s.
    private static final double COPY = 8.0 * (1 << 20) / 1e7;

    private static final double ROUND_TRIP = 0.04;

    @TempDir
    private Path directory;

    @Test
    void aSweepShowsTheTimeOfEachGroup() {
        JsonNode point = json("sweep " + LAB + "1,2 --seeds 1").at("/points/0");

        assertThat(point.at("/distribution.time.peer/mean").asDouble()).isBetween(COPY, 2 * COPY);
        assertThat(point.at("/distribution.time.client/mean").asDouble())
                .isBetween(4 * COPY, 4 * COPY + 6 * ROUND_TRIP);
        assertThat(point.at("/distribution.time/mean")).isEqualTo(point.at("/distribution.time.client/mean"));
    }

    @Test
    void theTimesOfTwoGroupsFitInto80Columns() {
        String answer = Shell.in(directory)
                .run(("sweep " + LAB + "1,2 --seeds 1 --brief").split(" ", -1))
                .out();

        assertThat(answer.lines()).anyMatch(line -> line.matches(".*client time.*peer time.*") && line.length() <= 80);
    }

    @Test
    void aComparisonShowsThatAGroupHasNotFinished() {
        json("run " + LAB + "1 --out saved");

        JsonNode rows = json("run saved --crash server@1s").get("comparison");

        assertThat(rows.findValuesAsString("name"))
                .containsExactly(
                        "verdict",
                        "distribution.time",
                        "distribution.time.client",
                        "distribution.time.peer",
                        "download.time",
                        "download.slowdown");
        assertThat(rows.at("/2/now").isNull()).isTrue();
    }

    @Test
    void onlyARunningNodeWithoutTheFileLeavesItsGroupWithoutATime() {
        JsonNode cutOff = json("run " + LAB + "1 --partition client1@1s").get("metrics");
        JsonNode crashed = json("run " + LAB + "1 --crash client1@1s").get("metrics");

        assertThat(cutOff.get("distribution.time").isNumber()).isTrue();
        assertThat(cutOff.get("distribution.time.client").isNull()).isTrue();
        assertThat(crashed.get("distribution.time.client")).isEqualTo(crashed.get("distribution.time"));
    }

    private JsonNode json(String command) {
        return JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run((command + " --json").split(" ", -1))
                        .out());
    }
}
