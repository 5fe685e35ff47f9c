package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fault names an answer over TCP by its nodes, although each connection of a client has another port.
class AnswerFaultsTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void delayExactlyTheNamedAnswer(int number) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
        stop: {at: 10s}
        network: {latency: 10ms}
        nodes:
          server: {run: time-server, params: {dialect: text}}
          c: {run: cristian, params: {dialect: text, tries: 3}}
        faults: [{delay: {message: server->c TimeReply#NUMBER, by: 50ms}}]
        """.replace("NUMBER", Integer.toString(number)));
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none())
                .orThrow();
        Map<Long, Long> sentAt = new HashMap<>();
        List<Long> millis = new ArrayList<>();

        ScenarioRun.evaluate(scenario, event -> {
            if (event.kind() == TraceEvent.Kind.SEND) {
                sentAt.put(event.message(), event.timeNanos());
            } else if (event.kind() == TraceEvent.Kind.DELIVER
                    && event.node().host().equals("c")) {
                millis.add((event.timeNanos() - sentAt.getOrDefault(event.message(), 0L)) / 1_000_000);
            }
        });

        List<Long> expected = new ArrayList<>(List.of(10L, 10L, 10L));
        expected.set(number - 1, 60L);
        assertEquals(expected, millis);
    }
}
