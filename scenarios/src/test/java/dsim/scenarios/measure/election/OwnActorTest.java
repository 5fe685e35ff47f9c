package dsim.scenarios.measure.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ObjectArrays;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import dsim.algorithm.Aggregate;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Param;
import dsim.check.RoleTracker;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import dsim.trace.Routine;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The study measures actors that use only the public API, and declare nothing but their leader.
class OwnActorTest {
    record Config(
            @Param(value = "the seconds between two takeovers", byDefault = "10")
            int md) {}

    record Tick() {}

    record Leads() implements Observation {}

    sealed interface Usual {
        record Election() implements Usual {}

        record Ping() implements Usual {}

        record Pulse() implements Usual, Routine {}
    }

    sealed interface Unusual {
        record Crown() implements Unusual {}

        record Beat() implements Unusual, Routine {}
    }

    /// The k-th node takes over after md·k seconds. It then sends a claim and a heartbeat to every node, even to itself
    /// and to the dead.
    private record Heir<M>(Context<M, Tick> context, long md, List<Address> nodes, M claim, M heartbeat)
            implements Actor<M, Tick> {
        @Override
        public void onStart() {
            context.setTimer(new Tick(), Duration.ofSeconds(md * (1 + nodes.indexOf(context.self()))));
        }

        @Override
        public void onMessage(Address from, M message) {}

        @Override
        public void onTimer(Tick tick) {
            context.emit(new Leads());
            for (Address node : nodes) {
                context.send(node, claim);
                context.send(node, heartbeat);
            }
        }
    }

    private static final class Throne implements RoleTracker {
        private final List<Address> leaders = new ArrayList<>();

        @Override
        public void on(TraceEvent event) {
            if (event.subject() instanceof Leads) {
                leaders.add(event.node());
            } else if (event.kind() == TraceEvent.Kind.CRASH) {
                leaders.remove(event.node());
            }
        }

        @Override
        public ImmutableList<Address> holders() {
            return ImmutableList.copyOf(leaders);
        }
    }

    private static <M> Algorithm<Config, M, Tick> algorithm(String name, Class<M> messages, M claim, M heartbeat) {
        return Algorithm.<Config, M, Tick>named(
                        name,
                        Config.class,
                        messages,
                        group ->
                                context -> new Heir<>(context, group.config().md(), group.allNodes(), claim, heartbeat))
                .summary("the nodes lead in turn")
                .role("leader", "the node that has taken over", new Aggregate<>(Throne::new))
                .build();
    }

    @AlgorithmProvider.Names({"usual", "marked", "unusual"})
    public static final class Heirs implements AlgorithmProvider {
        @Override
        public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
            return ImmutableList.of(
                    algorithm("usual", Usual.class, new Usual.Election(), new Usual.Ping()),
                    algorithm("marked", Usual.class, new Usual.Election(), new Usual.Pulse()),
                    algorithm("unusual", Unusual.class, new Unusual.Crown(), new Unusual.Beat()));
        }
    }

    /// Only its name excludes a Ping. The seventh Ping comes after the last counted message.
    @ParameterizedTest
    @CsvSource({"usual, 13", "marked, 7", "unusual, 7"})
    void countsTheClaimsButNoHeartbeats(String name, int ofAllTypes, @TempDir Path directory) throws IOException {
        Shell.Said said = measure(name, directory);

        said.assertSays(ExitCode.OK);
        JsonNode row = new ObjectMapper().readTree(said.out()).at("/sizes/0");
        assertEquals(6 + 1, row.get("messages").asInt());
        assertEquals(ofAllTypes, row.get("messagesOfAllTypes").asInt());
        String conclusion =
                new ObjectMapper().readTree(said.out()).at("/answer/0").asString();
        assertEquals(name.equals("usual"), conclusion.contains("or 13 with Ping"), conclusion);
        assertEquals(!name.equals("usual"), conclusion.contains("Bully"), conclusion);
        assertEquals(20 - 13, row.get("seconds").asDouble());
    }

    /// The second node takes over after 22 seconds, which is 9 seconds after the crash.
    @ParameterizedTest
    @ValueSource(strings = {"--md 11", "--md=11"})
    void leavesTheOptionForMarkdownToAParameterOfThatName(String option, @TempDir Path directory) throws IOException {
        Shell.Said said = measure("usual", directory, option.split(" ", -1));

        said.assertSays(ExitCode.OK);
        assertEquals(
                22 - 13,
                new ObjectMapper().readTree(said.out()).at("/sizes/0/seconds").asDouble());
    }

    private static Shell.Said measure(String algorithm, Path directory, String... options) throws IOException {
        Path services = Files.createDirectories(directory.resolve("META-INF/services"));
        Files.writeString(services.resolve(AlgorithmProvider.class.getName()), Heirs.class.getName());
        Files.writeString(
                directory.resolve("own.yaml"),
                "{stop: {at: 25s}, nodes: {p: {run: " + algorithm
                        + ", count: 3}}, faults: [{at: 13s, crash: leader}]}");
        String[] words = {
            "--algorithms", directory.toString(), "measure", "elections", "own.yaml", "--sizes", "6", "--json"
        };
        return Shell.in(directory).run(ObjectArrays.concat(words, options, String.class));
    }
}
