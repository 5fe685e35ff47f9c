package dsim.scenarios.catalogue;

import com.google.common.io.Resources;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/// No lab fails only because it runs longer.
class LongerLabsTest {

    @TempDir
    private Path directory;

    /// Use `-Dseed` and `-Dcases` for other and more options.
    static Stream<String> labs() {
        Random random = new Random(Long.getLong("seed", 8191));
        return Labs.ALL.stream()
                .map(Lab::scenario)
                .flatMap(lab -> Stream.generate(() -> lab + options(random)).limit(Integer.getInteger("cases", 1)));
    }

    private static String options(Random random) {
        int millis = random.nextInt(1, 30);
        List<String> changes = List.of(
                "", " --latency " + millis + "ms", " --latency " + millis + "ms.." + 2 * millis + "ms", " --loss 0%");
        return " --seed " + random.nextInt(100_000) + changes.get(random.nextInt(changes.size()));
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("labs")
    void passesWhenItRunsTenTimesAsLong(String lab) {
        String command = "run " + lab + " --json";
        long nanos = new ObjectMapper()
                .readTree(run(command).out())
                .get("virtualNanos")
                .asLong();

        run(command + " --until " + 10 * nanos + "ns").assertSays(0);
    }

    @ParameterizedTest
    @CsvSource({"run, 10s, 1", "run, 11s, 0", "sweep --seeds 1..2, 10s, 1", "sweep --seeds 1..2, 11s, 0"})
    void onlyALaterEndSetsAsideTheFinalValueOfAMetric(String command, String end, int exitCode) throws IOException {
        write("{metric: messages.sent, max: 1, as-written: true}");

        run(command + " s.yaml --until " + end).assertSays(exitCode);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{metric: messages.sent, max: 1}",
                "{eventually: election-restarted, within: 1s, as-written: true}"
            })
    void aLaterEndKeepsAllOtherChecks(String check) throws IOException {
        write(check);

        run("run s.yaml --until 1min").assertSays(1);
    }

    @Test
    void aLongerRunNamesTheSkippedCheckAndReplays() {
        run("run berkeley-lab --until 1min --out saved").assertSays(0, "Not tested: 1 check");

        run("replay saved").assertSays(0);
        run("run saved").assertSays(0, "Not tested: 1 check");
    }

    @Test
    void repeatsACommandOverItsRecordFromAReleaseThatKeptTheCheck() throws IOException {
        Files.write(
                Files.createDirectory(directory.resolve("saved")).resolve("run.json"),
                Resources.toByteArray(Resources.getResource("longer-run-of-0.12.0.json")));
        write("{metric: messages.sent, min: 1, as-written: true}");

        run("run s.yaml --until 11s --out saved").assertSays(0);
        run("run s.yaml --until 12s --out saved").assertSays(2);
        run("run s.yaml --until 11s --out saved --nodes 4").assertSays(2);
    }

    private void write(String check) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 10s}\nnodes: {p: {run: bully, count: 3}}\nexpect: [{finally: leader-agreed}, " + check
                        + "]");
    }

    private Shell.Said run(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }
}
