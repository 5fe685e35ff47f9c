package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What the servers of the labs print and count when they are started without options.
class LiveServersIT {

    @TempDir
    private Path directory = Path.of("");

    private Running start(String command) {
        return Shell.in(directory).start((command + " --port 0").split(" ", -1));
    }

    /// Sends a text, waits until the server closes the connection, and returns the client's port.
    private static int tell(Running server, String text) throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            client.shutdownOutput();
            client.getInputStream().readAllBytes();
            return client.getLocalPort();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"uppercase --transport tcp", "clock --dialect epoch", "tracker"})
    void nameEachClientAlsoInTheReplay(String command) throws IOException {
        try (Running server = start("serve " + command + " --record s.rec")) {
            String line = "s 127.0.0.1:" + tell(server, "GET /scrape HTTP/1.0\r\n\r\n");

            server.stop().assertSays(ExitCode.OK, line);
            Shell.in(directory).run("replay", "s.rec").assertSays(ExitCode.OK, line);
        }
    }

    @Test
    void aSeedLowersTheDegreeOfEachPeerThatReportsADeath() throws IOException {
        try (Running seed = start("live gossip-seed")) {
            Files.writeString(directory.resolve("seeds.txt"), "127.0.0.1:" + seed.port());
            for (String peer : List.of("127.0.0.1:6001", "127.0.0.1:6002", "127.0.0.1:6003")) { // a triangle
                tell(seed, peer + ":0");
                tell(seed, "INCREMENT:" + peer);
                tell(seed, "INCREMENT:" + peer);
            }

            tell(seed, "Dead Node:127.0.0.1:6003:1700000000:127.0.0.1:6001");
            assertDegrees(List.of("1", "2"), true);

            tell(seed, "Dead Node:127.0.0.1:6003:1700000000:127.0.0.1:6002");
            assertDegrees(List.of("1", "1"), false);
        }
    }

    @Test
    void aSeedCountsThePeersThatItStillLists() throws IOException {
        try (Running seed = start("live gossip-seed")) {
            for (int port : List.of(6001, 6002, 6002, 6003)) {
                tell(seed, "127.0.0.1:" + port + ":0");
            }
            tell(seed, "Dead Node:127.0.0.1:6003:1700000000:127.0.0.1:6001");

            seed.stop().assertSays(ExitCode.OK, "lists 2 peers");
        }
    }

    private void assertDegrees(List<String> expected, boolean areInconsistent) {
        JsonNode report = JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run("measure", "alpha", "--live", "--seeds", "seeds.txt", "--json")
                        .out());
        assertEquals(expected, report.get("peerDegrees").findValuesAsString("degree"));
        assertEquals(areInconsistent, report.get("answer").toString().contains("inconsistent"));
    }
}
