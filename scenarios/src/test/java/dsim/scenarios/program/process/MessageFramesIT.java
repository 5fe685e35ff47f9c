package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/// Which writes of a program count as one message, and how a user names them.
class MessageFramesIT {

    private static final String SCENARIO = """
        stop: {at: 5s}
        expect: [{finally: {prints: all bytes arrived}}]
        nodes:
          server: {python: server.py}
          client: {python: client.py}
        """;

    private PythonLab lab;

    @BeforeEach
    void open(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    /// Sends a Python list of writes, requires that they arrive unchanged, and returns the counts by type.
    private Map<String, Integer> types(String writes, String keys) throws IOException {
        lab.write("data.py", "writes = " + writes);
        lab.write("server.py", """
            from data import writes
            stream = socket.create_server(("", 5000)).accept()[0].makefile("rb")
            assert stream.read(sum(map(len, writes))) == b"".join(writes)
            print("all bytes arrived")
            """);
        lab.write("client.py", """
            from data import writes
            connection = socket.create_connection(("localhost", 5000))
            for each in writes:
                connection.sendall(each)
            time.sleep(99)
            """);
        lab.write("s.yaml", SCENARIO.replace("client.py", "client.py, " + keys));
        Shell.Said said = lab.dsim("run s.yaml --json");
        assertEquals(ExitCode.OK, said.exitCode(), said.out() + said.err());
        return JsonMapper.shared().readTree(said.out()).at("/metrics/messages.by-type").properties().stream()
                .filter(each -> !each.getKey().equals("value"))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().asInt()));
    }

    @Test
    void joinsEachKindOfLengthWithItsBody() throws IOException {
        String writes = """
            [part for prefix in [struct.pack(form, 4) for form in (">H", ">I", "<I", ">Q")]
                + [struct.pack(">I", 8), b"4".ljust(64), b"0000000004"] for part in (prefix, b"PING")]""";

        assertEquals(Map.of("PING", 7), types(writes, "writes: whole"));
        assertEquals(Map.of("PING", 7, "Continued", 7), types(writes, "writes: split"));
        assertEquals(List.of(1), List.copyOf(types(writes, "writes: merged").values()));
        assertEquals(Map.of("PING", 7, "Data", 7), types(writes, "edition: 4"));
    }

    @Test
    void keepsOtherNumbersApart() throws IOException {
        String writes = "[struct.pack('>I', 4), struct.pack('>I', 5), b'PING', b'4', b'PING', struct.pack('>I', 6)]";

        assertEquals(Map.of("PING", 2, "Data", 4), types(writes, "writes: whole"));
    }

    @Test
    void deliversTheHeaderOfAnObjectStreamWithoutCountingIt() throws IOException {
        assertEquals(Map.of("PING", 1), types("[bytes.fromhex('aced0005'), b'PING']", "writes: whole"));
    }

    @Test
    void namesAMessageByTheFirstPatternThatMatches() throws IOException {
        assertEquals(
                Map.of("VOTE", 1, "ASK", 1, "PING", 1),
                types("[b'k=12', b'k=1', b'PING']", "message-type: {VOTE: k=12, ASK: k=1}"));
    }

    @Test
    void refusesAPatternInThePlaceOfAType() throws IOException {
        lab.write("p.py", "");

        lab.run("nodes: {p: {python: p.py, message-type: {k=1: ASK}}}")
                .assertSays(ExitCode.USAGE, "a type is one word");
    }
}
