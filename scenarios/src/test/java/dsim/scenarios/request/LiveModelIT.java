package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dsim.scenarios.testkit.Commands;
import dsim.testkit.SampleOf;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// A lab that passes live on loopback does not fail as its unchanged model.
@Tag("proof")
class LiveModelIT {

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    /// Each live run lasts for the given time. A busy machine may change its verdict, but never the law.
    @ParameterizedTest
    @SampleOf(
            csv = @CsvSource({
                "uppercase, --as-planned --for 1s", "gcd, --as-planned=false --for 1s",
                        "bully, --as-planned=false --for 7s", "arbitrage, --as-planned=false --for 3s",
                        "chord, --as-planned=false --nodes 2 --for 4s",
                "bitcoin, --as-planned", "gossip, --as-planned=false --nodes 2 --for 3s",
                        "cristian, --as-planned --for 3s", "cristian, --as-planned=false --for 2s",
                        "berkeley, --as-planned --for 4s",
                "ring, --as-planned", "ring, --as-planned=false --for 1s", "torrent, --as-planned --for 1s",
            }))
    void holdsFor(String lab, String options) {
        String live = dsim().json("live run " + lab + " " + options + " --record live.rec")
                .get("verdict")
                .asString();

        JsonNode model = dsim().json("run live.rec");

        assertNotEquals(
                List.of("pass", "fail"),
                List.of(live, model.get("verdict").asString()),
                model.get("checks").toString());
        assertFalse(model.get("checks").toString().contains("within-bandwidth"), "the model has no bandwidths");
        assertEquals(live, model.at("/comparison/0/saved").asString());
    }
}
