package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dsim.algorithms.clocks.wire.CourseFormat;
import dsim.algorithms.clocks.wire.TimeFormat;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SampleOf;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// A shipped scenario has the same verdict and counts if all its messages pass their codecs, as they do live.
@Tag("proof")
class EncodedScenariosTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();
    private static final int NODES_MAX = 20;

    static Stream<String> smallScenarios() {
        return REGISTRY.scenarios().names().stream()
                .filter(name -> read(name, Overrides.none()).groups().stream()
                                .mapToInt(Group::size)
                                .sum()
                        <= NODES_MAX);
    }

    /// Each scenario as shipped, and the labs in every dialect. [EncodedElectionsTest] covers the dialects of
    /// elections.
    static Stream<Arguments> cases() {
        return Streams.concat(
                smallScenarios().map(name -> Arguments.of(name, List.of())),
                inDialects("gcd-greetings", dsim.algorithms.gcd.protocol.Dialect.values()),
                inDialects("gossip-lab", dsim.algorithms.gossip.wire.Dialect.values()),
                inDialects("chord-join-and-query", dsim.algorithms.chord.protocol.Dialect.values()),
                inDialects("cristian-lab", TimeFormat.Dialect.values()),
                inDialects("berkeley-course-mistakes", CourseFormat.Dialect.values()));
    }

    private static Stream<Arguments> inDialects(String name, Enum<?>[] dialects) {
        List<Group> groups = read(name, Overrides.none()).groups();
        return Stream.of(dialects)
                .map(dialect -> Ascii.toLowerCase(dialect.name()).replace('_', '-'))
                .map(word -> Arguments.of(
                        name, Lists.transform(groups, group -> "nodes." + group.name() + ".params.dialect=" + word)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void keepTheirResults(String name, List<String> settings) {
        assertSameResult(name, Overrides.of(settings));
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource("cases"))
    void keepTheirResultsWithALatecomerAndACrash(String name, List<String> settings) {
        Group last = read(name, Overrides.none()).groups().getLast();

        assertSameResult(
                name,
                Overrides.of(settings)
                        .withSet("nodes." + last.name() + ".start={at: 100ms, every: 200ms}")
                        .withSet("faults=[{at: 500ms, for: 400ms, crash: "
                                + last.addresses().getFirst().host() + "}]"));
    }

    private static void assertSameResult(String name, Overrides overrides) {
        RunResult plain = ScenarioRun.evaluate(read(name, overrides));
        RunResult encoded = ScenarioRun.evaluate(read(name, overrides.withSet("network.codec=always")));

        assertEquals(plain.outcome(), encoded.outcome());
        // In the dialect f24, each OK is sent twice as bytes: see EncodedElectionsTest.
        List<String> counts = name.equals("gcd-birthday-election")
                ? List.of("election.count")
                : List.of("messages.sent", "messages.delivered");
        for (String count : counts) {
            assertEquals(
                    plain.metrics().get(count).value(),
                    encoded.metrics().get(count).value(),
                    count);
        }
    }

    private static Scenario read(String name, Overrides overrides) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), overrides)
                .orThrow();
    }
}
