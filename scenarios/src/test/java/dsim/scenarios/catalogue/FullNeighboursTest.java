package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A peer of the gossip lab joins even if every listed peer has all the links that it accepts.
class FullNeighboursTest {
    @Test
    void theFourthPeerStaysBesideAFullTriangle(@TempDir Path directory) {
        Shell.Said said = Shell.in(directory)
                .run("run gossip-lab --nodes 4 --attach capped-random --links 2 --most-links 2 --until 14s --json"
                        .split(" ", -1));

        JsonNode edges = new ObjectMapper().readTree(said.out()).at("/metrics/overlay.edges");
        assertEquals(3, edges.path("value").asInt(), said.err());
        assertEquals(4, edges.path("peers").asInt());
    }
}
