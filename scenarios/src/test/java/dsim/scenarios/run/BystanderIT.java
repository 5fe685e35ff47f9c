package dsim.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import dsim.codec.Transport;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// An idle node changes no event of the others, in the shipped scenarios with connections.
@Tag("proof")
class BystanderIT {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    /// Scenarios with more nodes take long, and add no protocol.
    private static final int NODES_MAX = 60;

    static List<String> withConnections() {
        return REGISTRY.scenarios().names().stream()
                .filter(name -> read(name, REGISTRY.scenarios(), Overrides.none())
                        .scenario()
                        .filter(BystanderIT::isSmallWithConnections)
                        .isPresent())
                .toList();
    }

    private static boolean isSmallWithConnections(Scenario scenario) {
        return scenario.groups().stream().mapToInt(group -> group.size()).sum() <= NODES_MAX
                && scenario.groups().stream()
                        .anyMatch(group -> group.program().transport().kind() == Transport.Kind.STREAM);
    }

    private static ParseResult read(String name, ResourceLoader files, Overrides overrides) {
        return new ScenarioReader(REGISTRY).read(name + ".yaml", files, overrides);
    }

    private static List<String> events(String name, Path directory, Overrides overrides) {
        List<String> events = new ArrayList<>();
        ScenarioRun.evaluate(
                read(name, ResourceLoader.folder(directory), overrides).orThrow(), event -> {
                    if (!event.node().host().equals("idle")) {
                        events.add(event.timeNanos() + " " + event.kind() + " " + event.node() + " " + event.peer()
                                + " " + event.subject() + " " + event.message() + " " + event.bytes() + " "
                                + event.reason());
                    }
                });
        return events;
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource("withConnections"))
    void changesNoEvent(String name, @TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        new PythonLab(directory).write("idle.py", "s = socket.create_server(('', 9)); input()");
        for (String each : REGISTRY.scenarios().names()) {
            Files.write(directory.resolve(each + ".yaml"), REGISTRY.scenarios().read(each + ".yaml"));
        }
        String actor = name.startsWith("gcd") ? "chord" : "chang-roberts"; // two elections cannot share a scenario
        List<String> alone = events(name, directory, Overrides.none());

        for (String idle : ImmutableList.of("{python: idle.py}", "{run: " + actor + "}")) {
            List<String> beside = events(name, directory, Overrides.none().withSet("nodes.idle=" + idle));

            int same = 0;
            while (same < Math.min(alone.size(), beside.size())
                    && alone.get(same).equals(beside.get(same))) {
                same++;
            }
            assertThat(beside.stream().skip(same).findFirst())
                    .as(name + " beside " + idle)
                    .isEqualTo(alone.stream().skip(same).findFirst());
        }
    }
}
