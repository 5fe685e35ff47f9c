package dsim.scenarios.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// Asks the labs random questions. The oracle is a scenario file that contains only the named causes, as a user would
/// write it.
class CauseLawsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "uppercase-datagram-lost, server, 1, 2100, 10",
        "gcd-greetings, client m1 m2 g, 1001, 1100, 10",
        "gcd-birthday-election, student1 student2 gcd, 4000, 9000, 10",
        "arbitrage-bellman-ford, feed detector, 1, 20, 10",
        "chord-lab, n1 n2, 5000, 60000, 5",
        "bitcoin-lab, peer client, 1, 400, 5",
        "gossip-lab, peer1 peer4 seed2, 12000, 60000, 5",
        "cristian-lab, server, 1, 100, 10",
        "berkeley-lab, master kmc sols, 1, 4000, 10",
        "ring-process-five-starts, p2 p7 p8, 1000, 1200, 20",
        "bully-coordinator-collapses, p5 p8 p9, 1500, 4000, 20",
        "torrent-server-against-peers, client1 peer1, 1, 50000, 1"
    })
    @Tag("proof")
    void theCausesAreEnoughAndEachOfThemIsNeeded(String lab, String nodes, int fromMillis, int toMillis, int questions)
            throws IOException {
        List<String> names = Splitter.on(' ').splitToList(nodes);
        Random random = new Random(lab.hashCode());
        for (int i = 0; i < Sample.BEFORE_RELEASE.of(questions, Math.max(1, questions / 5)); i++) {
            String question = lab + " --seed " + random.nextInt(1000) + (random.nextBoolean() ? " --loss 10%" : "");
            for (int faults = 1 + random.nextInt(2); faults > 0; faults--) {
                question +=
                        (random.nextBoolean() ? " --crash " : " --partition ") + names.get(random.nextInt(names.size()))
                                + "@" + random.nextInt(fromMillis, toMillis) + (random.nextBoolean() ? "ms" : "ms+5s");
            }
            assertLaws(question, "saved" + i);
        }
    }

    private void assertLaws(String question, String saved) throws IOException {
        JsonNode run = run(question + " --out " + saved);
        assertEquals(!run.get("verdict").asString().equals("pass"), run.has("causes"), question);
        if (!run.has("causes")) {
            return;
        }
        assertTrue(run.at("/causes/enough").isArray(), question);
        List<JsonNode> causes = List.copyOf(run.at("/causes/enough").values());

        assertTrue(showsSymptom(run, saved, causes), question);
        for (JsonNode cause : causes) {
            List<JsonNode> fewer = new ArrayList<>(causes);
            fewer.remove(cause);
            assertFalse(showsSymptom(run, saved, fewer), question + " without " + cause);
            if (run.has("story")) {
                long at = cause.get("armedAt").asLong(0);
                assertTrue(
                        run.get("story")
                                .valueStream()
                                .anyMatch(row -> row.get("at").asLong() == at),
                        question);
            }
        }
    }

    private boolean showsSymptom(JsonNode run, String saved, List<JsonNode> causes) throws IOException {
        String definition = JsonMapper.shared()
                .readTree(directory.resolve(saved + "/run.json"))
                .get("definition")
                .asString();
        ObjectNode scenario =
                JsonMapper.shared().valueToTree(new Load(LoadSettings.builder().build()).loadFromString(definition));
        JsonNode check = run.at("/causes/check");
        List<JsonNode> kept = new ArrayList<>(causes);
        if (check.isNull()) {
            kept.add(idleFault(run, scenario));
        }
        JsonNode written = scenario.get("faults");
        ArrayNode faults = scenario.putArray("faults");
        for (int i = 0; i < written.size(); i++) {
            JsonNode fault = run.get("faults").get(i);
            if (kept.stream().anyMatch(cause -> isSame(cause, fault))) {
                faults.add(written.get(i));
            }
        }
        List<String> texts =
                causes.stream().map(cause -> cause.get("fault").asString()).toList();
        texts.stream()
                .filter(text -> text.startsWith("lose "))
                .forEach(text -> faults.addObject().put("lose", text.substring(5)));
        if (!texts.contains("network.loss")) {
            scenario.withObject("network").put("loss", "0%");
        }
        Files.writeString(directory.resolve("trial.yaml"), scenario.toString());

        JsonNode trial = run("trial.yaml");
        return check.isNull()
                ? trial.get("faults")
                        .valueStream()
                        .anyMatch(fault -> isSame(fault, kept.get(causes.size()))
                                && fault.get("affected").asInt() == 0)
                : outcome(trial, check).equals(outcome(run, check));
    }

    private static JsonNode idleFault(JsonNode run, JsonNode scenario) {
        int i = 0;
        while (run.at("/faults/" + i + "/affected").asInt() > 0
                || scenario.at("/faults/" + i + "/may-be-idle").asBoolean()) {
            i++;
        }
        return run.get("faults").get(i);
    }

    private static boolean isSame(JsonNode one, JsonNode other) {
        return one.get("fault").equals(other.get("fault")) && one.get("armedAt").equals(other.get("armedAt"));
    }

    private static List<JsonNode> outcome(JsonNode run, JsonNode name) {
        JsonNode check = run.get("checks")
                .valueStream()
                .filter(each -> each.get("name").equals(name))
                .findFirst()
                .orElseThrow();
        return List.of(check.get("holds"), check.get("vacuous"));
    }

    private JsonNode run(String arguments) {
        Shell.Said said = Shell.in(directory).run(("run " + arguments + " --json").split(" ", -1));
        assertNotEquals(2, said.exitCode(), arguments + ": " + said.err());
        return JsonMapper.shared().readTree(said.out());
    }
}
