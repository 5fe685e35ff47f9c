package dsim.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Wherever an answer gives α for one graph, its first α is the same.
class FirstAlphaLawIT {

    private static final Pattern IN_SENTENCE = Pattern.compile("α\\h=\\h(\\d+\\.\\d+)");

    /// The third cell in the only row of a sweep's short answer.
    private static final Pattern IN_TABLE = Pattern.compile("alpha.*\\R +1/1 +\\d+\\D+(\\d+\\.\\d+)");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"top-half, 4", "preferential, 10"})
    void holdsForBothFits(String rule, int peers) throws IOException {
        assertLaw(rule, peers);
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(
            csv = @CsvSource({
                "top-half, 10",
                "top-half, 21",
                "top-half, 200",
                "preferential, 4",
                "preferential, 21",
                "preferential, 200"
            }))
    void holdsForOtherSizes(String rule, int peers) throws IOException {
        assertLaw(rule, peers);
    }

    private void assertLaw(String rule, int peers) throws IOException {
        String scenario = "gossip --messages 0 --latency 1ms --set faults=[] --set expect=[] --set stop.at=8s"
                + " --set nodes.peer.start.every=30ms --attach " + rule + " --nodes " + peers;
        JsonNode run = json("run " + scenario + " --seed 7 --out saved");
        assertThat(run.at("/metrics/overlay.edges/peers").asInt()).isEqualTo(peers);
        double alpha = first(IN_SENTENCE, run.get("answer").toString());
        dsim("export saved --format overlay --out overlay.graphml");

        try (ServerSocket seed = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            Files.writeString(directory.resolve("seeds.txt"), "127.0.0.1:" + seed.getLocalPort());
            new Thread(() -> serve(seed, peerList(run.at("/metrics/overlay.degrees")))).start();
            for (String command : List.of(
                    "replay saved",
                    "measure alpha " + scenario + " --seeds 7..7 --bootstrap 0",
                    "measure alpha saved --bootstrap 0",
                    "measure alpha overlay.graphml --bootstrap 0",
                    "measure alpha --live --seeds seeds.txt --bootstrap 0")) {
                JsonNode report = json(command);
                String answer = report.get("answer").toString();
                if (report.at("/overlays/0/verdictQuoted").asString("").equals("no")) {
                    assertThat(answer).doesNotContainPattern(IN_SENTENCE);
                    assertThat(report.at("/overlays/0/alphaUsual").asDouble()).isCloseTo(alpha, within(0.0051));
                } else {
                    assertThat(first(IN_SENTENCE, answer)).as(command).isEqualTo(alpha);
                }
            }
        }
        assertThat(first(IN_TABLE, dsim("sweep " + scenario + " --seeds 7..7 --brief")))
                .isCloseTo(alpha, within(0.0051));
    }

    /// A seed server's list, with as many peers of each degree as the metric counts.
    private static String peerList(JsonNode peersByDegree) {
        List<String> entries = new ArrayList<>();
        for (Map.Entry<String, JsonNode> degree : peersByDegree.properties()) {
            int peers = degree.getKey().equals("value") ? 0 : degree.getValue().asInt();
            for (int i = 0; i < peers; i++) {
                entries.add("127.0.0.1:" + (6001 + entries.size()) + ":" + degree.getKey());
            }
        }
        return String.join(";", entries);
    }

    /// Answers each registration with the list, until the socket is closed.
    private static void serve(ServerSocket seed, String list) {
        while (!seed.isClosed()) {
            try (Socket caller = seed.accept()) {
                byte[] request = new byte[1024];
                if (caller.getInputStream().read(request) > 0 && Character.isDigit(request[0])) {
                    caller.getOutputStream().write(list.getBytes(UTF_8));
                }
            } catch (IOException _) {
                // The caller has left, or the test is over.
            }
        }
    }

    private static double first(Pattern alpha, String answer) {
        Matcher matcher = alpha.matcher(answer);
        assertThat(matcher.find()).as(answer).isTrue();
        return Double.parseDouble(matcher.group(1));
    }

    private JsonNode json(String command) {
        return JsonMapper.shared().readTree(dsim(command + " --json"));
    }

    private String dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1)).out();
    }
}
