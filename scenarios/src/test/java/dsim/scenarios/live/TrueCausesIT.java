package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Loopback;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A live command that fails says why, and gives only advice that can help.
class TrueCausesIT {

    @TempDir
    private Path directory = Path.of("");

    private Shell.Said run(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private static ServerSocket server() throws IOException {
        ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        server.setSoTimeout(300_000);
        return server;
    }

    /// Runs a command in a process that asks no name server.
    private int exitCodeWithHosts(String hosts, String line) throws IOException, InterruptedException {
        try (Program client =
                Program.withHosts(Files.writeString(directory.resolve("hosts"), hosts), line.split(" ", -1))) {
            return client.exitCode();
        }
    }

    private JsonNode replayed() {
        return new ObjectMapper().readTree(run("replay run.rec --json").out());
    }

    @Tag("proof")
    @Test
    void nameTheThreeDnsSeedsThatAreUnknownWithoutANetwork() throws IOException, InterruptedException {
        assertEquals(
                ExitCode.UNREACHABLE,
                exitCodeWithHosts("", "live bitcoin --su-id 1234567 --answer-within 5min --record run.rec --brief"));

        JsonNode failed = replayed().required("failed-peers");
        assertEquals(List.of("unresolved", "unresolved", "unresolved"), failed.findValuesAsString("failure"));
        assertTrue(failed.findValuesAsString("peer").stream().allMatch(peer -> peer.matches("x9\\..*:8333")));
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(strings = {"--submit --yes-on-main", "--show merkle-fixed", "--network signet"})
    void demandANamedBitcoinNode(String options) throws IOException, InterruptedException {
        assertEquals(ExitCode.USAGE, exitCodeWithHosts("", "live bitcoin --height 170 " + options));
    }

    @Test
    void summarizeManyPeersAndNameTheFirewall() throws IOException {
        try (ServerSocket atAnotherAddress = server()) {
            String peers = IntStream.range(2, 14)
                    .mapToObj(host -> Loopback.assumed("127.0.0." + host) + ":" + atAnotherAddress.getLocalPort())
                    .collect(Collectors.joining(","));

            Shell.Said said = run("live bitcoin " + peers + " --height 170 --answer-within 5min --record run.rec");

            said.assertSays(ExitCode.UNREACHABLE, "firewall", "port " + atAnotherAddress.getLocalPort());
            assertFalse(said.out().contains("127.0.0.") || said.out().contains("dsim serve"), said.out());
        }
        JsonNode report = replayed();
        assertEquals(12, report.required("failed-peers").size());
        assertEquals(12, report.requiredAt("/failure-causes/0/peers").asInt());
    }

    @ParameterizedTest
    @CsvSource({
        "text, epoch, 1797521549.342, true",
        "epoch, text, 2026-12-17 15:32:21.594311, true",
        "text, epoch, noon, false",
        "epoch, text, noon, false"
    })
    void adviseOnlyAClockDialectThatReadsTheAnswer(String used, String other, String answer, boolean isAdvised)
            throws IOException {
        try (ServerSocket server = server();
                Running client = Shell.in(directory)
                        .start(
                                "live",
                                "cristian",
                                "127.0.0.1:" + server.getLocalPort(),
                                "--dialect",
                                used,
                                "--tries",
                                "1",
                                "--answer-within",
                                Running.PATIENCE);
                Socket connection = server.accept()) {
            connection.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            connection.shutdownOutput();

            Shell.Said said = client.prints("no time from").stop();

            assertEquals(
                    isAdvised,
                    Pattern.compile("dialect\\s+\\S*" + other)
                            .matcher(said.out() + said.err())
                            .find(),
                    said.out());
        }
    }

    @ParameterizedTest
    @CsvSource({"ws, true", "wss, true", "ws, false"})
    @Tag("proof")
    void tryACutHandshakeThreeTimesAndNameAFilter(String scheme, boolean resets) throws IOException {
        try (ServerSocket filter = server();
                Running client = Shell.in(directory)
                        .start(
                                "live",
                                "arbitrage",
                                scheme + "://127.0.0.1:" + filter.getLocalPort() + "/v2",
                                "--exchange",
                                "kraken",
                                "--brief")) {
            for (int attempt = 0; attempt < 3; attempt++) {
                try (Socket connection = filter.accept()) {
                    assertTrue(connection.getInputStream().read(new byte[65_536]) > 0);
                    connection.setSoLinger(resets, 0);
                }
            }

            Shell.Said said = client.prints("UNREACHABLE").stop();

            assertTrue(said.out().contains("filter") && said.out().contains("ws://"), said.out());
            assertFalse(said.out().contains("path"), said.out());
        }
    }

    @Test
    void nameTheFirewallAndThePortOfAnUnansweredDatagram() throws IOException {
        try (DatagramSocket silent = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            run("live cristian 127.0.0.1:" + silent.getLocalPort()
                            + " --dialect ntp --tries 1 --answer-within 100ms --json")
                    .assertSays(ExitCode.UNREACHABLE, "firewall", "UDP port " + silent.getLocalPort());
        }
    }

    @Test
    void keepTheSeedAndTheTriesOutOfTheShortAnswer() {
        try (Running server = Shell.in(directory).start("serve", "clock", "--port", "0")) {
            String client =
                    "live cristian 127.0.0.1:" + server.port() + " --tries 2 --answer-within 5min --seed 424242424242";

            String brief = run(client + " --brief").out();
            String whole = run(client + " --details").out();

            for (String detail : List.of("424242424242", "estimates")) {
                assertFalse(brief.contains(detail), brief);
                assertTrue(whole.contains(detail), whole);
            }
        }
    }

    @Test
    void sayThatADownloadWaitsForASeed() throws IOException {
        Files.writeString(directory.resolve("film"), "data");
        try (Running tracker = Shell.in(directory).start("serve", "tracker", "--port", "0")) {
            run("torrent-make film --out film.torrent --tracker http://127.0.0.1:" + tracker.port() + "/announce")
                    .assertSays(ExitCode.OK);
            try (Running fetch = Shell.in(directory)
                    .startWatched("live", "torrent-fetch", "film.torrent", "--out", "copy", "--port", "0")) {
                assertEquals(
                        ExitCode.UNREACHABLE,
                        fetch.prints("waiting for a seed").stop().exitCode());
            }
        }
    }

    @Test
    void pointFromThePageOfALiveRunToARecording() {
        run("serve clock --port 0 --for 1ms --html run.html").assertSays(ExitCode.OK);

        run("replay run.html").assertSays(ExitCode.USAGE, "--record");
    }

    @Test
    void quoteAnUnansweredRegistration() throws IOException {
        try (ServerSocket seed = server()) {
            Files.writeString(directory.resolve("seeds"), "127.0.0.1:" + seed.getLocalPort());
            try (Running peer =
                            Shell.in(directory).start("live", "gossip-peer", "--seeds", "seeds", "--dialect", "json");
                    Socket connection = seed.accept();
                    Scanner received = new Scanner(connection.getInputStream(), StandardCharsets.UTF_8)) {
                String registration = received.useDelimiter("}").next() + "}";

                peer.stop().assertSays(ExitCode.UNREACHABLE, registration);
            }
        }
    }
}
