package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.ByteString;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The answer of a live command, and of its replay, names the messages that it could not read.
class UnreadMessagesIT {

    /// Python's `pickle.dumps(('successor', None, None), 2)`: a request of Chord in the dialect f24.
    private static final String REQUEST = "80025809000000737563636573736f7271004e4e8771012e";

    /// Python's `pickle.dumps(613, 2)`.
    private static final String NUMBER = "80024d65022e";

    @TempDir
    private Path directory;

    private JsonNode report(String command, String... messages) throws IOException {
        try (Running live = Shell.in(directory).start((command + " --json --record r.rec").split(" ", -1))) {
            int port = live.port();
            for (int i = 0; i < messages.length; i++) {
                try (Socket caller = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    caller.getOutputStream().write(ByteString.ofHex(messages[i]).toByteArray());
                }
                live.records(directory.resolve("r.rec"), "(?s)(\"drops .*){" + (i + 1) + "}");
            }
            return new ObjectMapper().readTree(live.stop().out());
        }
    }

    private JsonNode replay() throws IOException {
        return new ObjectMapper()
                .readTree(Shell.in(directory).run("replay", "r.rec", "--json").out());
    }

    @Test
    void areShownWithValueAndReasonAlthoughTheRunPasses() throws IOException {
        JsonNode live = report("live gossip-seed", NUMBER, NUMBER);

        assertEquals("pass", live.at("/verdict").asString());
        assertEquals(2, live.at("/unread/count").asInt());
        assertEquals(1, live.at("/unread/examples").size());
        String answer = live.at("/answer").toString();
        assertTrue(answer.contains("pickle 613") && answer.contains("UTF-8") && answer.contains("simulator"), answer);
        assertFalse(answer.contains("--dialect"), answer);
        assertEquals(live.at("/unread"), replay().at("/unread"));
        assertTrue(replay().at("/answer").toString().contains("pickle 613"));
    }

    @ParameterizedTest
    @CsvSource({REQUEST + ", true", NUMBER + ", false"})
    void leadToADialectOnlyIfItReadsThem(String message, boolean fits) throws IOException {
        String advice = report("live chord", message).at("/unread/advice").asString();

        assertEquals(fits, advice.endsWith("--dialect f24"), advice);
        assertEquals(!fits, advice.contains("simulator"), advice);
    }

    @Test
    void areCountedInATruncatedRecording() throws IOException {
        report("live gossip-seed", NUMBER);
        List<String> lines = Files.readAllLines(directory.resolve("r.rec"));
        Files.write(directory.resolve("r.rec"), lines.subList(0, lines.size() - 1));

        assertEquals(1, replay().at("/unread/count").asInt());
    }

    @Test
    void areNotMentionedIfThereAreNone() throws IOException {
        assertFalse(report("live gossip-seed").has("unread"));
    }
}
