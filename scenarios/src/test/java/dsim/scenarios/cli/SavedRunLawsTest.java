package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import dsim.document.SpaceTime;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.show.diagram.SpaceTimeRecorder;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import dsim.trace.TraceEvent;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Laws of saved runs, over all small shipped scenarios. The oracles are the whole command, and the page of the whole
/// run.
@Tag("proof")
class SavedRunLawsTest {

    private static final int NODES_MAX = 20;

    @TempDir
    private Path directory;

    static Stream<String> smallScenarios() {
        Console console = Shell.in(Path.of("")).console();
        Resolver resolver = Resolver.forReading(console);
        return console.algorithms().scenarios().names().stream()
                .filter(name -> resolver.scenario(name).read().orThrow().groups().stream()
                                .mapToInt(Group::size)
                                .sum()
                        <= NODES_MAX);
    }

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        assertTrue(said.out().startsWith("{"), command + ": " + said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private static void assertSameRun(JsonNode expected, JsonNode actual) {
        for (String field : List.of("digest", "verdict", "checks", "setAside")) {
            assertEquals(expected.get(field), actual.get(field), field);
        }
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource("smallScenarios"))
    void holdFor(String scenario) {
        String whole = "run " + scenario + " --seed 11 --latency 3ms..9ms";
        JsonNode saved = json(whole + " --out saved");

        assertSameRun(saved, json("run saved"));
        assertSameRun(json(whole + " --loss 2%"), json("run saved --loss 2%"));
        assertStateOfPage(scenario);
    }

    /// The replay stops when the middle message is sent, so that something is under way.
    private void assertStateOfPage(String name) {
        Scenario scenario = Resolver.forReading(Shell.in(directory).console())
                .scenario(name)
                .withSeed(Optional.of("11"))
                .with(Edit.set("network.latency=3ms..9ms"))
                .read()
                .orThrow();
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().narrating(scenario);
        List<Long> sendings = new ArrayList<>();
        SpaceTime page = recorder.diagram(new SimulatedRun(scenario, recorder, event -> {
                    if (event.kind() == TraceEvent.Kind.SEND) {
                        sendings.add(event.timeNanos());
                    }
                })
                .explain());
        long nanos = sendings.get(sendings.size() / 2) | 1; // a whole millisecond would include later events

        JsonNode moment = json("replay saved --until " + nanos + "ns");

        JsonNode looks = new ObjectMapper().valueToTree(page.scene().get("looks"));
        assertEquals(
                scenario.groups().stream().mapToInt(Group::size).sum(),
                moment.get("nodes").size());
        for (JsonNode node : moment.get("nodes")) {
            String host = node.get("node").asString();
            JsonNode changes = looks.get("changes").get(page.nodes().indexOf(host));
            int past = (int) changes.get("times")
                    .valueStream()
                    .filter(time -> time.asLong() <= nanos)
                    .count();
            JsonNode look = looks.get("all")
                    .path(past == 0 ? -1 : changes.get("looks").get(past - 1).asInt());
            assertEquals(
                    look.path("label").asString(""),
                    Ascii.truncate(node.get("label").asString(), 50, "…"),
                    host);
            assertEquals(look.path("group").asString(""), node.get("category").asString(), host);
            assertEquals(
                    look.has("pointer") ? page.nodes().get(look.get("pointer").asInt()) : "",
                    node.get("pointsTo").asString(),
                    host);
            assertEquals(
                    page.spans().stream()
                            .filter(span ->
                                    span.node().equals(host) && span.fromNanos() <= nanos && nanos < span.toNanos())
                            .map(SpaceTime.Span::label)
                            .collect(Collectors.joining(", ")),
                    node.get("roles").asString(),
                    host);
        }
        Measured inFlight = ScenarioRun.measure(scenario.until(Duration.ofNanos(nanos)), "messages.in-flight");
        assertEquals(inFlight.value().orElse(0), moment.get("underWay").size());
    }
}
