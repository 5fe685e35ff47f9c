package dsim.scenarios.program.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// p2 and p3 greet p1 from random ports. p3 crashes at 5 s, and p1 gives up each address that has been silent for some
/// time.
class RestartedPeerIT {

    private static final String PEER = """
        n, reporters, named_by, patience = int(sys.argv[1]), sys.argv[2], sys.argv[3], int(sys.argv[4])
        own = socket.socket(type=socket.SOCK_DGRAM)
        own.bind(("127.0.0.1", 6001 if n == 1 else 0))
        identity = f"id{n}x{int(time.time())}"
        print("I am", identity)
        if n > 1 and reporters != "hub":
            print("add", ("127.0.0.1", 6001))
        while n > 1:
            own.sendto(identity.encode(), ("127.0.0.1", 6001))
            time.sleep(1)
        heard = {}
        while True:
            text, address = own.recvfrom(99)
            name = address if named_by == "port" else text.decode()
            if name not in heard and reporters != "joiner":
                print("add", name)
            heard[name] = time.time()
            for silent in [each for each in heard if time.time() - heard[each] > patience]:
                del heard[silent]
                print("drop", silent)
        """;

    private PythonLab lab;

    @BeforeEach
    void open(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    private JsonNode run(String arguments, String moreFaults) throws IOException {
        lab.write("peer.py", PEER);
        lab.write("s.yaml", """
            stop: {at: 90s}
            nodes:
              p:
                python: "peer.py {n} %s"
                count: 3
                start: {every: 10ms}
                watch: [{line: '^add (.*)', link: $1}, {line: '^drop (.*)', unlink: $1}, {line: '^I am (.*)', id: $1}]
            faults: [{at: 5s, for: 2s, crash: p3}%s]
            expect: [{always: no-false-deaths}]
            """.formatted(arguments, moreFaults));
        return JsonMapper.shared().readTree(lab.dsim("run s.yaml --json").out());
    }

    @ParameterizedTest
    @CsvSource({"hub port 10", "joiner port 10", "both identity 10", "both port 70"})
    @Tag("proof")
    void aReportOfTheCrashedProcessLeavesTheNewLink(String arguments) throws IOException {
        JsonNode report = run(arguments, "");

        assertEquals(2, report.at("/metrics/overlay.edges/value").asInt());
        assertEquals("p3", report.at("/crashReports/0/dead").asString());
        assertEquals("pass", report.get("verdict").asString());
    }

    @ParameterizedTest
    @CsvSource({"hub, 1", "joiner, 1", "both, 2"})
    @Tag("proof")
    void aReportOfTheNewPortEndsTheNewLinkUnlessBothEndsHaveReportedIt(String reporters, int links) throws IOException {
        JsonNode report = run(reporters + " port 10", ", {at: 30s, pause: p3}");

        assertEquals(links, report.at("/metrics/overlay.edges/value").asInt());
        assertEquals("fail", report.get("verdict").asString());
    }
}
