package dsim.scenarios.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.MainNetwork;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The scenarios as f74f4d45 shipped them still give the digests and results that it printed. The files and
/// `results.jsonl` are never edited. `-Dscenario=chord` selects scenarios by the beginning of their names.
class ReleasedScenariosTest {

    private static final Path RELEASE = Path.of("src/test/resources/releases/f74f4d45");
    private static final String CORRECTED = "corrected-digests.properties";

    static List<Named<Map<?, ?>>> released() throws IOException, BrokenRecordException {
        List<Named<Map<?, ?>>> all = new ArrayList<>();
        for (String line : Files.readAllLines(RELEASE.resolve("results.jsonl"))) {
            Map<?, ?> stored = JsonReader.object(line);
            all.add(Named.of(JsonReader.text(stored, "scenario"), stored));
        }
        all.removeIf(each -> !each.getName().startsWith(System.getProperty("scenario", "")));
        return all;
    }

    @ParameterizedTest
    @MethodSource("released")
    @Tag("proof")
    void changeOnlyByADeclaredCorrection(Map<?, ?> stored) throws IOException, BrokenRecordException {
        String name = JsonReader.text(stored, "scenario");
        if (name.startsWith("bitcoin") && !name.equals("bitcoin-side-branch")) {
            MainNetwork.blocks();
        }
        Scenario scenario = read(name, Overrides.none());
        ImmutableList<Correction> corrections = Correction.since(ImmutableMap.of(), scenario);
        String corrected = correctedDigests().getProperty(name);

        RunResult now = ScenarioRun.evaluate(scenario);

        if (corrected != null) {
            assertTrue(
                    corrections.stream().anyMatch(each -> each.revision().changesEvents()),
                    name + " is in " + CORRECTED + ", but no revision changes its events");
            assertEquals(corrected, now.digest(), name + " differs from " + CORRECTED);
            scenario = read(name, Overrides.none().withSet("network.tcp=simple").withSet("network.tcp-timeout=15s"));
            corrections = Correction.since(ImmutableMap.of(), scenario);
            if (corrections.stream().anyMatch(each -> each.revision().changesEvents())) {
                return;
            }
            now = ScenarioRun.evaluate(scenario); // as the replay of a record does
        }
        assertEquals(
                stored.get("digest"),
                now.digest(),
                name + " has other events: put new behaviour behind a parameter, or see " + CORRECTED);
        assertEquals(
                List.of(),
                Results.of(stored).unexplainedIn(Results.of(now), corrections),
                name + " has other results, and no revision names them");
    }

    private static Scenario read(String name, Overrides overrides) {
        return new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read(name + ".yaml", ResourceLoader.folder(RELEASE.resolve("scenarios")), overrides)
                .orThrow();
    }

    private static Properties correctedDigests() throws IOException {
        Properties digests = new Properties();
        digests.load(new StringReader(Files.readString(RELEASE.resolve(CORRECTED))));
        return digests;
    }
}
