package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Chromium;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// For each time that a player shows, `replay --until` has the state of the player's last step at that time.
@Tag("proof")
class PlayerAndReplayIT {

    /// Takes every step, and returns by the time on the clock which nodes are down and which roles they have.
    private static final String STATES = """
        (() => {
          const key = key => document.body.dispatchEvent(new KeyboardEvent('keydown', {key, bubbles: true}));
          const states = {}, {player} = diagrams[0];
          player.seek(0);
          key('e');
          for (key('ArrowRight'); player.drawn().step >= 0; key('ArrowRight')) {
            states[document.querySelector('.clock').textContent.replace(' ', '')] =
                player.drawn().nodes.map(node => `${node.outage === 'down'} ${node.roles.join(', ')}`).join();
          }
          return states;
        })()""";

    /// In the second run, a crash lies exactly between two milliseconds.
    @ParameterizedTest
    @SampleOf(
            values =
                    @ValueSource(
                            strings = {
                                "bully-leader-crash",
                                "bully-leader-crash --nodes 3 --set faults=[] --crash p3@5062.5ms"
                            }))
    void aShownTimeLeadsToTheShownState(String run, @TempDir Path directory) throws IOException {
        Chromium.assumeInstalled();
        Shell shell = Shell.in(directory);
        shell.run(("run " + run + " --html run.html").split(" "));

        JsonNode states = Chromium.open(directory, 1280, "run.html", STATES).get(0);

        assertTrue(states.size() > 5);
        for (Map.Entry<String, JsonNode> shown : states.properties()) {
            String replayed = new ObjectMapper()
                    .readTree(shell.run("replay", "run.html", "--json", "--until", shown.getKey())
                            .out())
                    .get("nodes")
                    .valueStream()
                    .map(node -> node.get("state").asString().equals("down") + " "
                            + node.get("roles").asString())
                    .collect(Collectors.joining(","));
            assertEquals(shown.getValue().asString(), replayed, shown.getKey());
        }
    }
}
