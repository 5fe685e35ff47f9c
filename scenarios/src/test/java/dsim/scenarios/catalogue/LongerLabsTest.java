package dsim.scenarios.catalogue;

import dsim.scenarios.registry.Lab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** No lab fails only because it runs longer. */
class LongerLabsTest {

    @TempDir
    private Path directory;

    static Stream<String> labs() {
        return Lab.scenarios().stream();
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("labs")
    void passesWhenItRunsTenTimesAsLong(String lab) {
        String command = "run " + lab + " --json --seed " + Long.getLong("seed", 8191);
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
        run("run berkeley-lab --until 1min --out saved").assertSays(0, "Not tested");

        run("replay saved").assertSays(0);
        run("run saved").assertSays(0, "Not tested");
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
