package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An input of a lab that lies beyond its range is refused or carried out, but never ends in an internal error.
class InputRangeLawTest {

    private static final List<String> NUMBERS =
            List.of("0", "-1", "2147483647", "9000000000", "9223372036854775807", "99999999999999999999");

    /// The longest word does not fit into a datagram.
    private static final List<String> WORDS = List.of("?", "{", "x".repeat(70_000));

    @TempDir
    private Path directory;

    private final List<String> internalErrors = new ArrayList<>();
    private int saved;

    static List<Lab> labs() {
        return Labs.ALL;
    }

    /// The example with extreme values in place of its first number, and of its last number.
    private static List<String> extremes(Input input) {
        String example = input.example();
        if (!example.matches(".*[0-9].*")) {
            return WORDS;
        }
        return NUMBERS.stream()
                .flatMap(number -> Stream.of(
                        example.replaceFirst("[0-9.]+", number), example.replaceFirst("[0-9.]+(?=\\D*$)", number)))
                .distinct()
                .toList();
    }

    private int dsim(String line) {
        Shell.Said said = Shell.in(directory).run(line.split(" "));
        if (said.exitCode() == 70 || said.err().contains("internal error")) {
            internalErrors.add((line + "\n" + said.err().lines().limit(3).toList()).replaceAll("x{99,}", "xxx") + "\n");
        }
        return said.exitCode();
    }

    private void tryExtremes(Lab lab, List<Input> inputs, boolean isAlsoLive) {
        for (Input input : inputs) {
            for (String value : extremes(input)) {
                String changed = lab.name() + " " + input.option() + "=" + value + " --set stop.max-events=3000";
                String record = "saved" + saved++;
                if (dsim("run " + changed + " --out " + record) == 2) {
                    continue;
                }
                dsim("replay " + record);
                if (isAlsoLive) {
                    dsim("live run " + changed + " --for 200ms --record " + record + ".rec");
                    if (Files.exists(directory.resolve(record + ".rec"))) {
                        dsim("replay " + record + ".rec");
                    }
                }
            }
        }
        assertEquals(List.of(), internalErrors);
    }

    @Test
    void holdsForTheFirstInputOfTheSimulatedRing() {
        Lab ring = Labs.named("ring").orElseThrow();

        tryExtremes(ring, ring.inputs().subList(0, 1), false);
    }

    /// 292 years fit into the nanoseconds of a long, but not together with the time since the epoch.
    @Tag("proof")
    @Test
    void holdsForTheOffsetOfALiveClock() {
        try (Running master = Shell.in(directory).start("serve", "berkeley", "--port", "0")) {
            for (String offset : List.of("2190000h", "9223372036s")) {
                dsim("live berkeley 127.0.0.1:" + master.port() + " --offset " + offset + " --for 100ms");
            }
        }
        assertEquals(List.of(), internalErrors);
    }

    /// The client fetches a block from a node on this machine, or reads the same block from a file.
    @Tag("proof")
    @Test
    void holdsForBitcoinsOwnCommand() {
        try (Running server = Shell.in(directory).start("serve", "bitcoin", "--network", "regtest", "--port", "0")) {
            for (Input input : Labs.named("bitcoin").orElseThrow().inputs()) {
                boolean choosesBlock = List.of("--height", "--su-id").contains(input.option());
                for (String value : extremes(input)) {
                    String options =
                            " --network regtest " + input.option() + "=" + value + (choosesBlock ? "" : " --height 3");
                    String record = "saved" + saved++ + ".rec";
                    dsim("live bitcoin --offline shipped" + options);
                    dsim("live bitcoin 127.0.0.1:" + server.port() + options + " --record " + record);
                    if (Files.exists(directory.resolve(record))) {
                        dsim("replay " + record);
                    }
                }
            }
        }
        assertEquals(List.of(), internalErrors);
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("labs"))
    void holdsInSimulationsLiveRunsAndReplays(Lab lab) {
        tryExtremes(lab, lab.inputs(), true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--nodes=0", "--nodes=-1", "--set nodes.p.count=many"})
    void theLastNodeOfAGroupWithABadCountIsRefused(String option) {
        assertEquals(2, dsim("run bully-coordinator-collapses " + option));
    }
}
