package dsim.scenarios.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.storage.migration.DefinitionMigration;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/// A section `sweep` counts its seeds, but keeps its meaning in an earlier record.
class SweepSeedsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        seeds: 4                   | 1..4  | 4
        seeds: 4..5                | 4..5  | 4..5
        seeds: 0x10                | 16    | 16
        vary: {network.loss: [0%]} | 1..30 | 7
        """)
    @Tag("proof")
    void runsTheSeedsThatItMeans(String section, String today, String stored, @TempDir Path directory)
            throws IOException {
        String scenario = "seed: 7\nstop: {at: 1s}\nnodes: {p: {run: bully, count: 2}}\nsweep: {" + section + "}\n";

        assertThat(seeds(directory, scenario)).isEqualTo(today);
        assertThat(seeds(directory, DefinitionMigration.of(scenario, 3, Map.of("dsim", 51), false)))
                .isEqualTo(today);
        assertThat(seeds(directory, DefinitionMigration.of(scenario, 3, Map.of("dsim", 50), false)))
                .isEqualTo(stored);
    }

    private static String seeds(Path directory, String scenario) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), scenario);
        String json = Shell.in(directory).run("sweep", "s.yaml", "--json").out();
        return new ObjectMapper().readTree(json).get("seeds").asString();
    }
}
