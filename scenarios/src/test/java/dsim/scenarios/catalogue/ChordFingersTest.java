package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// Each printed finger of a small ring is the first member at or after id + 2^k (Stoica et al. 2001, table 1).
class ChordFingersTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"--nodes 2", "--nodes 3", "--nodes 3 --crash n3@60s", "--nodes 5 --crash n3@60s+20s"})
    @Tag("proof")
    void followTheDefinition(String change) {
        for (int seed = 1; seed <= 6; seed++) {
            String command = "run chord-lab --seed " + seed + " " + change;
            JsonNode run = PrintedRun.of(directory, 0, command).json();
            NavigableMap<Integer, String> ring = new TreeMap<>();
            run.required("ring")
                    .forEach(row ->
                            ring.put(row.get("id").asInt(), row.get("member").asString()));

            for (JsonNode row : run.required("fingers")) {
                assertEquals(
                        owner(ring, row.get("start").asInt()), row.get("id").asInt(), command);
            }
            for (JsonNode row : run.required("ring")) {
                int id = row.get("id").asInt();
                String others = Stream.of(1, 2, 4, 8, 16, 32, 64, 128)
                        .map(step -> owner(ring, id + step))
                        .filter(finger -> finger != id)
                        .distinct()
                        .map(ring::get)
                        .collect(Collectors.joining(" "));
                assertEquals(others, row.get("fingers").asString(), command);
            }
        }
    }

    private static int owner(NavigableMap<Integer, String> ring, int key) {
        return Optional.ofNullable(ring.ceilingKey(key % 256)).orElse(ring.firstKey());
    }
}
