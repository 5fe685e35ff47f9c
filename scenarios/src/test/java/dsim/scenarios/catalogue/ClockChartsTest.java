package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// One chart shows how the clocks come together, and a second chart shows only the remaining error.
class ClockChartsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "berkeley-lab, seed=1, mit, -40, 10",
        "berkeley-lab, stop.at=10min, tapmi, 60, 10",
        "cristian-lab, seed=1, phone, 120, 0",
        "cristian-lab, 'nodes.laptop={run: cristian, clock: {offset: -3s}, start: {at: 5s}, params: {dialect: text}}', laptop, -3, 0",
        "cristian-lab, nodes.laptop.start.at=5s, laptop, -45, 0"
    })
    void aClockGoesFromItsOffsetToTheCommonTime(String lab, String change, String node, double offset, double common) {
        JsonNode report = JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run("run", lab, "--set", change, "--json")
                        .out());

        JsonNode seconds = line(report.get("convergence"), node).get("y");
        assertEquals(offset, seconds.get(0).asDouble(), 0.001);
        assertEquals(common, seconds.get(seconds.size() - 1).asDouble(), 0.1);
        assertTrue(line(report.get("convergence"), node).get("x").valueStream().allMatch(at -> at.asDouble() < 20));
        assertEquals(common, line(report.get("clocks"), node).at("/y/0").asDouble() / 1000, 0.1);
    }

    private static JsonNode line(JsonNode chart, String node) {
        return chart.get("series")
                .valueStream()
                .filter(series -> series.get("name").asString().equals(node))
                .findFirst()
                .orElseThrow();
    }
}
