package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The live commands of the README explain themselves.
class ReadmeStepsIT {

    @TempDir
    private Path directory;

    private Running start(String line) {
        return Shell.in(directory).start(line.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource({"largest, most", "smallest, fewest"})
    void offerBotsAndNameTheOrder(String order, String winner) {
        try (Running gcd = start("serve gcd --port 0 --members 2");
                Running member = start("live bully 127.0.0.1:" + gcd.port()
                        + " --identity 9,1000000 --answer-within 5min --coordinator-within 10min --order " + order)) {
            Shell.Said said = member.prints("only greet").stop();

            said.assertSays(ExitCode.OK, "--bots", winner + " days win");
            assertFalse(said.out().contains("Unexpected message"), said.out());
        }
    }

    /// Only the port differs from the README.
    @ParameterizedTest
    @Tag("proof")
    @CsvSource({"pricefeed, detector finds", "bitcoin, high-hash"})
    void workOfflineInPairs(String name, String result) throws IOException {
        List<String> pair = Files.readAllLines(Path.of("../README.md")).stream()
                .dropWhile(line -> !line.startsWith("dsim serve " + name))
                .limit(2)
                .map(line -> line.replaceAll("^dsim | *#.*", ""))
                .toList();
        String port = pair.get(0).replaceFirst(".*--port ([0-9]+).*", "$1");

        try (Running server = start(pair.get(0).replace(port, "0"));
                Running client = start(pair.get(1).replace(port, Integer.toString(server.port())))) {
            client.prints(result).stop().assertSays(ExitCode.OK);
        }
    }

    @Test
    void blameTheSizeOfADatagramAndNotTheRoute() {
        try (Running server = start("serve uppercase --port 0");
                Running client = start("live uppercase 127.0.0.1:" + server.port() + " " + "a".repeat(65_508)
                        + " --record large.rec")) {
            client.records(directory.resolve("large.rec"), "(?i)oversize")
                    .stop()
                    .assertSays(ExitCode.UNREACHABLE, "65,507");
        }
        Shell.in(directory).run("replay", "large.rec").assertSays(ExitCode.OK, "identical");
    }

    /// No event follows the broadcast, so its row must not wait for one.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"--brief | to p1, p2, p3 | 1", "--details | to p3 | 3"})
    void tellABroadcastInOneRowOnlyInTheShortForm(String form, String end, int rows) throws IOException {
        Addresses.write(directory, "p1", "p2", "p3", "p4");
        try (Running leader = Shell.in(directory).start(Addresses.only("p4", "bully-leader-crash --nodes 4 " + form))) {
            String printed = leader.prints("p4 sends COORDINATOR " + end).stop().out();

            assertEquals(
                    rows,
                    printed.lines()
                            .filter(line -> line.contains("sends COORDINATOR"))
                            .count());
        }
    }
}
