package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The saved scenario and the advice of a hunt have to suit the mended program.
@Tag("proof")
class AnswerOfHuntIT {

    private static final String ELECTION = """
    me, heard = int(sys.argv[1]), {}
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.bind(('', 7000 + me))
    s.setblocking(False)
    while True:
        for peer in range(1, 6): s.sendto(str(me).encode(), ('localhost', 7000 + peer))
        time.sleep(0.5)
        try:
            while True: heard[int(s.recv(9))] = time.time()
        except OSError: pass
        alive = [peer for peer in heard if time.time() - heard[peer] < %s]
        if len(alive) >= 3: print('leader', max(alive))
    """;

    @TempDir
    private Path directory;

    private PythonLab lab;

    @BeforeEach
    void createLab() {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    private List<String> field(String name, String command) {
        return new ObjectMapper()
                .readTree(lab.dsim(command + " --json").out())
                .path(name)
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"crash: leader", "pause: leader, for: 9s"})
    void keepsAMajorityThatCanElectAndNamesTheRemovedNode(String fault) throws IOException {
        lab.write("p.py", ELECTION.formatted(99));
        lab.write("s.yaml", """
    stop: {at: 4s}
    nodes: {p: {python: 'p.py {n}', count: 5, watch: [{line: 'leader (.)', leader: $1}]}}
    faults: [{at: 1.2s, %s}]
    expect: [{finally: leader-agreed}]
    """.formatted(fault));

        List<String> answer = field("answer", "hunt s.yaml --seeds 1 --no-variations");

        String removed =
                Files.readString(directory.resolve("hunt-s-1.yaml")).replaceAll("(?s).*without: \\[(p.)].*", "$1");
        assertTrue(answer.getLast().contains(removed), answer + removed);
        assertEquals(1, lab.dsim("run hunt-s-1.yaml").exitCode());
        lab.write("p.py", ELECTION.formatted(1));
        assertEquals(0, lab.dsim("run hunt-s-1.yaml").exitCode());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    s: {python: "s.py {n}", count: 2}          | crash: s1                               | 7001       | 7002
    s1: {python: s.py 1}, s2: {python: s.py 2} | crash: s1                               | 7001       | 7002
    s: {python: "s.py {n}", count: 2}          | cut: {from: s1, to: c}                  | 7001       | 7002
    s: {python: "s.py {n}", count: 3}          | loss: {between: [[s2, s3], c], p: 100%} | 7003, 7002 | 7001
    """)
    void keepsTheServerToWhichMendedClientsTurn(String servers, String fault, String tried, int spare)
            throws IOException {
        lab.write("s.py", """
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.bind(('', 7000 + int(sys.argv[1])))
    while True: s.sendto(*s.recvfrom(9))
    """);
        String client = """
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.settimeout(0.3)
    time.sleep(1)
    for port in [%s]:
        s.sendto(b'done', ('localhost', port))
        try: print(s.recv(9).decode())
        except OSError: pass
    """;
        lab.write("c.py", client.formatted(tried));
        lab.write("s.yaml", """
    stop: {at: 3s}
    nodes: {c: {python: c.py, count: 3}, %s}
    faults: [{at: 0.5s, %s}]
    expect: [{finally: {prints: done, each: c}}]
    """.formatted(servers, fault));

        assertEquals(1, lab.dsim("hunt s.yaml --seeds 1 --no-variations").exitCode());

        assertEquals(1, lab.dsim("run hunt-s-1.yaml").exitCode());
        lab.write("c.py", client.formatted(tried + ", " + spare));
        assertEquals(0, lab.dsim("run hunt-s-1.yaml").exitCode(), Files.readString(directory.resolve("hunt-s-1.yaml")));
    }

    @Test
    void abandonsAClientThatRetriesWithoutSleeping() throws IOException {
        lab.write("p.py", "while True: socket.socket().connect_ex(('localhost', 7000))");
        lab.write("s.yaml", "stop: {at: 1h}\nnodes: {p: {python: p.py}}");
        Scenario scenario = Resolver.forReading(Shell.in(directory).console())
                .scenario("s.yaml")
                .valid()
                .orThrow();

        RunResult result = new SimulatedRun(scenario, EventBudget.farAbove(100)).evaluate();

        assertEquals(Optional.empty(), result.unlessInterrupted());
        assertTrue(result.events() < 3000, result.events() + " events");
    }

    @Test
    void offersAHuntThatGetsPastASplitWrite() throws IOException {
        lab.write("a.py", "assert socket.create_server(('', 7000)).accept()[0].recv(99) == b'HELLO'");
        lab.write("b.py", "socket.create_connection(('localhost', 7000)).sendall(b'HELLO')");
        lab.write("s.yaml", "stop: {at: 2s}\nnodes: {a: {python: a.py}, b: {python: b.py, writes: split}}");

        String out = lab.dsim("hunt s.yaml --seeds 1..3").out();

        assertEquals(
                0, lab.dsim(out.replaceAll("(?s).*dsim (hunt [^\n]*).*", "$1")).exitCode(), out);
    }

    @ParameterizedTest
    @CsvSource({"leaving, 0", "misspelt, 1"})
    void blamesOnlyARuleThatTheWholeRunWouldNotMatch(String pattern, int blamed) throws IOException {
        lab.write("p.py", "print('entering')\ntime.sleep(5)\nprint('leaving')\ntime.sleep(99)");
        lab.write("s.yaml", """
    stop: {at: 10s}
    nodes: {p: {python: p.py, count: 2, watch: [{line: entering, acquire: x}, {line: %s, release: x}]}}
    expect: [{always: mutual-exclusion}]
    """.formatted(pattern));

        List<String> warnings = field("warnings", "hunt s.yaml --seeds 1 --no-variations");

        assertEquals(
                blamed, warnings.stream().filter(each -> each.contains(pattern)).count(), warnings.toString());
        assertEquals(blamed, field("warnings", "run hunt-s-1.yaml").size(), "the saved run keeps its whole length");
        assertEquals(List.of(), field("warnings", "run hunt-s-1.yaml --set stop.at=1ms"));
    }

    @ParameterizedTest
    @CsvSource({"src, 1", "., 0"})
    void beginsWithTheLastLineAndNamesTheDirectoryOfProgramsThatMissAFile(String cwd, int hints) throws IOException {
        Files.createDirectory(directory.resolve("src"));
        lab.write("peers.txt", "");
        lab.write("src/p.py", "try: open('peers.txt')\nexcept OSError as e: print(e)\nelse: time.sleep(99)");
        lab.write("s.yaml", """
    stop: {at: 2s}
    nodes: {p: {python: src/p.py, count: 2, cwd: %s}}
    expect: [{finally: {prints: ready}}]
    """.formatted(cwd));

        List<String> exits = field("earlyExits", "run s.yaml");

        assertEquals(
                hints, exits.stream().filter(each -> each.contains("peers.txt")).count());
        assertEquals(exits, field("answer", "run s.yaml").subList(0, hints));
        assertEquals(
                hints,
                field("warnings", "run s.yaml").stream()
                        .filter(each -> each.contains("'src'"))
                        .count());
    }
}
