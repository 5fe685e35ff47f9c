package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Loopback;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Names with several addresses, and IPv6.
@Tag("proof")
class HostNamesIT {
    @TempDir
    private Path directory = Path.of("");

    private Path hosts() throws IOException {
        return Files.writeString(
                directory.resolve("hosts"), Loopback.assumed("127.0.0.2") + " many.test\n127.0.0.1 many.test\n");
    }

    @Test
    void leadToTheAddressThatAccepts() throws IOException, InterruptedException {
        try (Program server = Program.dsim(directory, "serve", "clock", "--port", "0");
                Program client = Program.withHosts(
                        hosts(),
                        "live",
                        "cristian",
                        "many.test:" + server.port(),
                        "--answer-within",
                        Running.PATIENCE)) {
            assertEquals(ExitCode.OK, client.exitCode());
        }
    }

    @Test
    void standForAllBitcoinNodesOfASeed() throws IOException {
        Path hosts = hosts();
        try (Program full = Program.dsim(directory, "serve", "bitcoin", "--network", "regtest", "--port", "0")) {
            String port = full.port();
            try (Program pruned = Program.dsim(
                    directory,
                    "serve",
                    "bitcoin",
                    "--network",
                    "regtest",
                    "--pruned",
                    "--listen",
                    "127.0.0.2:" + port)) {
                pruned.prints(" at 127.0.0.2");
                try (Program client = Program.withHosts(
                        hosts,
                        "live",
                        "bitcoin",
                        "many.test:" + port,
                        "--network",
                        "regtest",
                        "--height",
                        "1",
                        "--no-tamper",
                        "--answer-within",
                        Running.PATIENCE,
                        "--headers-within",
                        Running.PATIENCE)) {
                    client.prints("127.0.0.2:" + port);
                    client.prints("the block is valid");
                }
            }
        }
    }

    @Test
    void standForAnIpAddressWhereMessagesNameTheirSender() throws IOException {
        try (Program first = Program.dsim(directory, "live", "chord", "--listen", "localhost:0")) {
            Shell.in(directory)
                    .run("live", "chord-get", "localhost:" + first.port(), "key")
                    .assertSays(ExitCode.FAILED, "key");
        }
    }

    /// Services of Docker may have such names.
    @Test
    void ofTrackersMayHaveAnUnderscore() throws IOException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 bt_tracker\n");
        try (ServerSocket tracker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            tracker.setSoTimeout(300_000);
            String host = "bt_tracker:" + tracker.getLocalPort();
            Shell.in(directory)
                    .run("torrent-make", "hosts", "--tracker", "http://" + host + "/announce", "--out", "u.torrent")
                    .assertSays(ExitCode.OK);

            try (Program seed = Program.withHosts(hosts, "live", "torrent-seed", "u.torrent", "--dir", ".")) {
                seed.prints("LIVE ");
                try (Socket asked = tracker.accept()) {
                    List<String> request = new BufferedReader(
                                    new InputStreamReader(asked.getInputStream(), StandardCharsets.ISO_8859_1))
                            .lines()
                            .takeWhile(line -> !line.isEmpty())
                            .toList();

                    assertTrue(request.getFirst().startsWith("GET /announce?"), request::toString);
                    assertTrue(request.contains("Host: " + host), request::toString);
                }
            }
        }
    }

    @ParameterizedTest
    @SampleOf(
            values =
                    @ValueSource(
                            strings = {
                                "arbitrage SERVER",
                                "bully --gcd SERVER",
                                "chord-get SERVER key",
                                "cristian SERVER",
                                "gcd SERVER",
                                "uppercase SERVER text"
                            }))
    void areUnreachableIfUnknown(String command) throws IOException, InterruptedException {
        Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
        String line = "live " + command.replace("SERVER", "unknown.test:1") + " --for 100ms";

        try (Program client = Program.withHosts(hosts, line.split(" ", -1))) {
            client.prints("no route to unknown.test:1: unknown host");
            client.prints("UNREACHABLE");
            assertEquals(ExitCode.UNREACHABLE, client.exitCode());
        }
    }

    @Test
    void mayBeIpv6WhereTheProtocolAllowsIt() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName(Loopback.assumed("::1")))) {
            String peer = "[::1]:" + silent.getLocalPort();

            Shell.in(directory)
                    .run("live", "bitcoin", peer, "--height", "1", "--answer-within", "1s")
                    .assertSays(ExitCode.UNREACHABLE, peer + " (silent)");
            Shell.in(directory).run("live", "arbitrage", peer).assertSays(ExitCode.USAGE, "use IPv4");
        }
    }
}
