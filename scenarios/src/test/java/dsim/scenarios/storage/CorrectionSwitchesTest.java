package dsim.scenarios.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Revision;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.storage.migration.DefinitionMigration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The switches that `@Corrects` marks.
class CorrectionSwitchesTest {

    private static final ImmutableList<AlgorithmDefinition<?, ?, ?>> ALGORITHMS =
            AlgorithmRegistry.ofClassPath().algorithms();

    @Test
    void belongToARevisionThatChangesEvents() {
        for (AlgorithmDefinition<?, ?, ?> algorithm : ALGORITHMS) {
            List<Integer> revisions = algorithm.revisions().stream()
                    .filter(Revision::changesEvents)
                    .map(Revision::number)
                    .toList();

            ConfigSchema.of(algorithm.config())
                    .switches()
                    .forEach((key, revision) -> assertTrue(
                            revisions.contains(revision),
                            algorithm + " declares no revision " + revision + " for '" + key + "'"));
        }
    }

    @Test
    void areOffOnlyInRunsThatWereStoredBeforeTheirRevision() {
        String stored = "nodes:\n  c:\n    run: cristian\n    params:\n      tries: 3\n";

        assertEquals(stored + "      connect-first: false\n      keep-pool: false\n", migrated(stored, 4));
        assertEquals(stored + "      keep-pool: false\n", migrated(stored, 5));
        assertEquals(stored, migrated(stored, 6));
    }

    private static String migrated(String stored, int revision) {
        return DefinitionMigration.of(stored, 3, Map.of("cristian", revision), false);
    }
}
