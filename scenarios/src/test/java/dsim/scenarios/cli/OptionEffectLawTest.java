package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.option.ChangeOptions;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// No option that changes a scenario is accepted and then ignored.
class OptionEffectLawTest {

    /// The values to try where a lab's example is the value that its scenario has anyway.
    private static final Map<String, String> OTHER_VALUES = Map.of(
            "bitcoin --tx", "2", "bitcoin --output", "1", "bitcoin --su-id", "4100200", "bully --answer-within", "3s");

    @TempDir
    private Path directory;

    /// A value that changes the ring lab. A new option needs a case here.
    private static String example(ShortOption option) {
        return switch (option) {
            case NODES -> "6";
            case LOSS -> "50%";
            case LATENCY -> "30ms";
            case TOPOLOGY -> throw new IllegalArgumentException("no lab takes a topology: see TopologyCommandTest");
            case CRASH, PARTITION -> "p2@500ms";
        };
    }

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" "));
    }

    private JsonNode json(String line) {
        Shell.Said said = dsim(line + " --json");
        assertTrue(List.of(0, 1, 5).contains(said.exitCode()), line + "\n" + said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    @Test
    void theParserAcceptsOnlyTheDeclaredOptions() {
        List<String> accepted = CommandSpec.forAnnotatedObject(new ChangeOptions()).options().stream()
                .map(OptionSpec::longestName)
                .toList();

        assertEquals(
                Stream.concat(Stream.of(ShortOption.values()).map(ShortOption::flag), Stream.of("--set"))
                        .toList(),
                accepted,
                "declare a new option as a constant of ShortOption");
    }

    /// An option with a value, for a lab.
    record Use(Lab lab, String option, String value) {

        /// The lab with the arguments that keep its runs short, or that the option needs.
        String base() {
            return lab.name()
                    + switch (lab.name()) {
                        case "bitcoin" -> List.of("--su-id", "--height").contains(option) ? "" : " --height 151";
                        case "cristian" -> option.equals("--clock") ? " --set network.latency=0s" : "";
                        case "torrent" -> option.equals("--size") ? "" : " --size 2MiB";
                        default -> "";
                    };
        }

        String words() {
            return option + " " + value;
        }

        @Override
        public String toString() {
            return lab.name() + " " + words();
        }
    }

    /// Each input of each lab with its example, and each short option.
    static List<Use> all() {
        Stream<Use> inputs = Labs.ALL.stream()
                .flatMap(lab -> lab.inputs().stream()
                        .map(input -> new Use(
                                lab,
                                input.option(),
                                OTHER_VALUES.getOrDefault(lab.name() + " " + input.option(), input.example()))));
        return Stream.concat(shortOptions(), inputs).toList();
    }

    static Stream<Use> shortOptions() {
        return Stream.of(ShortOption.values())
                .filter(option -> option != ShortOption.TOPOLOGY) // only for Java files: see TopologyCommandTest
                .map(option -> new Use(Labs.named("ring").orElseThrow(), option.flag(), example(option)));
    }

    /// An option that sets a request, and an option that sets the clocks.
    static List<Use> sample() {
        return all().stream()
                .filter(use -> List.of("ring --starter", "berkeley --clock")
                        .contains(use.lab().name() + " " + use.option()))
                .toList();
    }

    @BeforeEach
    void writePrices() throws IOException {
        Files.writeString(directory.resolve("prices.csv"), "0,EUR,USD,1.10\n0,USD,JPY,150\n0,JPY,EUR,0.007\n");
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource("all"))
    @Tag("proof")
    void takesEffectInARunASweepAndASavedRun(Use use) {
        JsonNode unchanged = json("run " + use.base() + " --seed 1 --out saved");
        JsonNode changed = json("run " + use.base() + " --seed 1 " + use.words());
        JsonNode swept = json("sweep " + use.base() + " --seeds 1..1 " + use.words());
        JsonNode fromSaved = json("run saved " + use.words());

        assertNotEquals(outcome(unchanged), outcome(changed), "if this is the lab's own value, add to OTHER_VALUES");
        assertEquals(changed.required("digest"), swept.findValue("digest"));
        assertNotEquals(outcome(unchanged), outcome(fromSaved));
    }

    /// Some inputs, such as the least delay that a clock assumes, change no event, but only a measured value.
    private static List<JsonNode> outcome(JsonNode run) {
        return List.of(run.required("digest"), run.required("metrics"));
    }

    /// The recording contains the scenario that the nodes were given, and the report lists the parts left out.
    @ParameterizedTest
    @MethodSource("sample")
    void takesEffectInALiveRun(Use use) throws IOException {
        Shell.Said said = dsim("live run " + use.base() + " --for 100ms --record run.rec --json " + use.words());
        if (use.option().equals("--latency") && said.exitCode() == 2) { // real TCP cannot be delayed
            said.assertSays(2, use.words(), "TCP");
            return;
        }
        assertTrue(List.of(0, 1, 4, 5).contains(said.exitCode()), said.err());
        JsonNode live = JsonMapper.shared().readTree(said.out());
        JsonNode simulated = json("run " + use.base() + " --until 1ms " + use.words());

        for (Map.Entry<String, JsonNode> value : simulated.required("overrides").properties()) {
            String path = value.getKey();
            boolean isAssumed = path.equals("network.latency") && use.option().equals("--clock");
            if (!path.startsWith("stop") && !isAssumed) {
                String part = path.contains(".clock.") ? "clock" : path.replaceFirst("\\W.*", "");
                assertEquals(value.getValue(), live.required("overrides").get(path));
                assertFalse(live.path("notApplied").toString().contains(part), path);
            }
        }
        dsim("replay run.rec --brief").assertSays(0, "Changed: ", use.words());
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("all"))
    void everyInputTakesEffectLive(Use use) throws IOException {
        takesEffectInALiveRun(use);
    }
}
