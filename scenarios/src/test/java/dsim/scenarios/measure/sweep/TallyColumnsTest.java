package dsim.scenarios.measure.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TallyColumnsTest {

    /// If p1 of four nodes starts, Bully sends 6 questions and 6 answers. If p4 starts, it sends only its 3
    /// announcements.
    @Test
    void givesAColumnToEachTypeOfMessage(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("bully.yaml"), """
                stop: {at: 10s}
                network: {latency: 1ms}
                nodes: {p: {run: bully, count: 4, params: {elect-on-start: false, probe-every: never}}}
                workload: [{at: 1s, do: elect, node: p1}]
                measure: [messages.by-type]
                sweep: {seeds: 1..2, vary: {'workload[0].node': [p1, p4]}}
                """);

        JsonNode points = JsonMapper.shared()
                .readTree(
                        Shell.in(directory).run("sweep", "bully.yaml", "--json").out())
                .required("points");
        String brief = Shell.in(directory).run("sweep", "bully.yaml", "--brief").out();

        assertEquals(List.of(6, 0), means(points, "Election"));
        assertEquals(List.of(6, 0), means(points, "Ok"));
        assertEquals(List.of(3, 3), means(points, "Coordinator"));
        assertTrue(brief.contains(" Election") && brief.contains(" Ok") && brief.contains(" Coordinator"), brief);
    }

    private static List<Integer> means(JsonNode points, String type) {
        return points.valueStream()
                .map(point -> point.required("messages.by-type." + type)
                        .required("mean")
                        .asInt())
                .toList();
    }
}
