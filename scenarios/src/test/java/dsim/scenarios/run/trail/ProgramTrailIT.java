package dsim.scenarios.run.trail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The trails of Python programs. A sender numbers its news, and hides each at the end of a long message among
/// heartbeats.
@Tag("proof")
class ProgramTrailIT {

    private static final String NODES = """
        stop: {at: 10s}
        nodes:
          a: {python: a.py, watch: [{line: 'got (.+)', deliver: $1}]}
          b: {python: b.py, watch: [{line: 'got (.+)', deliver: $1}]}
        """;

    @TempDir
    private Path directory;

    private List<JsonNode> story(String rest) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("a.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            for second in range(1, 9):
                time.sleep(0.5)
                s.sendto(b'BEAT', ('localhost', 7000))
                time.sleep(0.5)
                print(f'got news{second}')
                s.sendto(b'DATA ' + b'padding ' * 50 + b'news%d' % second, ('localhost', 7000))
            time.sleep(9)
            """);
        lab.write("b.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(('', 7000))
            while True:
                words = s.recv(999).decode().split()
                if words != ['BEAT']: print('got', words[-1])
            """);
        lab.write("check.py", "def check(run):\n    assert False, 'b should have refused news3'\n");
        lab.write("s.yaml", NODES + rest);
        return new ObjectMapper()
                .readTree(lab.dsim("run s.yaml --json").out())
                .get("story")
                .valueStream()
                .toList();
    }

    private static List<Long> tenthsOfRows(List<JsonNode> story, String pattern) {
        return story.stream()
                .filter(row -> row.get("event").asString().matches(pattern))
                .map(row -> row.get("at").asLong() / 100_000_000)
                .toList();
    }

    @Test
    void showsTheLostMessageAndTheOneFaultOfManyThatLostIt() throws IOException {
        String cuts = Stream.of("0.4", "1.4", "2.4", "4.9", "6.4", "7.4")
                .map(at -> "{at: " + at + "s, for: 200ms, random: true, cut: {from: a, to: b}}")
                .collect(Collectors.joining(", "));

        List<JsonNode> story = story("expect: [{finally: exactly-once}]\nfaults: [" + cuts + "]");

        assertEquals(List.of(50L), tenthsOfRows(story, "a -> b.*news5.*lost.*"));
        assertTrue(tenthsOfRows(story, ".* cut .*").contains(49L), story.toString());
        assertFalse(tenthsOfRows(story, ".* cut .*").contains(4L), story.toString());
    }

    @Test
    void followsTheValueThatACheckerMentions() throws IOException {
        List<JsonNode> story = story("expect: [{finally: {checker: check.py}}]");

        assertEquals(List.of(30L), tenthsOfRows(story, "a -> b.*news3"));
    }
}
