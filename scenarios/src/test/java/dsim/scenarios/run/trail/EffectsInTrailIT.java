package dsim.scenarios.run.trail;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each program or scenario plants the event that explains its failure, at a known time.
@Tag("proof")
class EffectsInTrailIT {

    private static final String SERVER = """
    link, _ = socket.create_server(('', 7000)).accept()
    for line in link.makefile(): print('got', line.split()[-1])
    """;
    private static final String PAIR = """
    stop: {at: 10s}
    nodes: {a: {python: a.py}, b: {python: b.py, start: {at: 1s}, writes: %s}}
    faults: [%s]
    expect: [{finally: {prints: done, node: %s}}]
    """;

    @TempDir
    private Path directory;

    private PythonLab lab;

    @BeforeEach
    void createLab() {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    /// The rows of the short trail.
    private List<String> rows(String scenario) throws IOException {
        lab.write("s.yaml", scenario);
        Shell.Said said = lab.dsim("run s.yaml --brief");
        assertEquals(1, said.exitCode(), said.out() + said.err());
        return said.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("\\d+\\.\\d{3}  .*"))
                .toList();
    }

    private static void assertRows(int count, String pattern, List<String> rows) {
        assertEquals(count, rows.stream().filter(row -> row.matches(pattern)).count(), String.join("\n", rows));
    }

    @Test
    void showsTheIdleConnectionThatACrashHasClosed() throws IOException {
        lab.write("a.py", SERVER);
        lab.write("b.py", "socket.create_connection(('localhost', 7000)).recv(9)\ntime.sleep(99)");

        assertRows(1, "3.00\\d  b's connection to a .*", rows(PAIR.formatted("whole", "{at: 3s, crash: a}", "b")));
    }

    @ParameterizedTest
    @CsvSource({"'partition: {blocks: [a, b]}', 1", "'crash: a', 0"})
    void tellsAConnectThatTimedOutFromOneThatWasRefused(String fault, int timeouts) throws IOException {
        lab.write("a.py", SERVER);
        lab.write("b.py", """
    try: socket.create_connection(('localhost', 7000), 0.5)
    except OSError: time.sleep(99)
    """);

        List<String> rows = rows(PAIR.formatted("whole", "{at: 900ms, for: 300ms, " + fault + "}", "a"));

        assertRows(timeouts, ".* b gives up .*", rows);
        assertRows(timeouts, "1.500  b .*1.000.*", rows);
        assertRows(1 - timeouts, "1.00\\d  b.*refused.*", rows);
    }

    @Test
    void showsTheLastMessageBeforeACutAndTheMessageThatTcpHolds() throws IOException {
        lab.write("a.py", SERVER);
        lab.write("b.py", """
    link = socket.create_connection(('localhost', 7000))
    for second in range(1, 99):
        link.sendall(b'{"type": "SET", "id": "%d", "name": "x"}\\n' % second)
        time.sleep(1)
    """);

        List<String> rows = rows(PAIR.formatted("split", "{at: 4.5s, cut: {from: b, to: a}}", "a"));

        assertRows(1, "4.00\\d  b -> a: SET id=\"4\" name=x \\(split\\)", rows);
        assertRows(1, "5.00\\d  b -> a: SET id=\"5\" name=x \\(split, TCP .*", rows);
    }

    @Test
    void showsThePartOfAWriteOnWhichAProgramFails() throws IOException {
        lab.write("a.py", "assert socket.create_server(('', 7000)).accept()[0].recv(99) == b'XY'");
        lab.write("b.py", "socket.create_connection(('localhost', 7000)).sendall(b'XY')");

        assertRows(1, ".*b -> a: 'X' .*", rows(PAIR.formatted("split", "", "a")));
    }

    @Test
    void showsThePartAfterWhichAProgramHasSilentlyClosedTheConnection() throws IOException {
        lab.write("a.py", "with socket.create_server(('', 7000)).accept()[0] as link: link.recv(99)\ntime.sleep(99)");
        lab.write("b.py", "socket.create_connection(('localhost', 7000)).sendall(b'XY')");

        assertRows(1, ".*b -> a: 'X' .*", rows(PAIR.formatted("split", "", "a")));
    }

    @Test
    void countsRepetitionsSeparatelyBeforeAndAfterAFault() throws IOException {
        lab.write("a.py", "s = socket.socket(type=socket.SOCK_DGRAM)\ns.bind(('', 7000))\nwhile True: s.recv(9)");
        lab.write("b.py", """
    for second in range(1, 10):
        socket.socket(type=socket.SOCK_DGRAM).sendto(b'BEAT', ('localhost', 7000))
        time.sleep(1)
    """);

        List<String> rows = rows(PAIR.formatted("whole", "{at: 3.5s, for: 2s, cut: {from: b, to: a}}", "a"));

        assertRows(1, "1.00\\d  b -> a: BEAT \\(at least 2 more.*", rows);
        assertRows(1, "6.00\\d  b -> a: BEAT \\(3 more.*", rows);
    }

    @Test
    void followsTheServerThatGaveAWrongAnswerAndLeavesOutOtherKeys() throws IOException {
        lab.write("a.py", """
    s, data = socket.socket(type=socket.SOCK_DGRAM), {}
    s.bind(('', int(sys.argv[1])))
    while True:
        raw, client = s.recvfrom(99)
        verb, key, *value = raw.decode().split()
        if verb == 'PUT': data[key] = value[0]
        if verb != 'JOIN': s.sendto(f'IS {data.get(key)}'.encode(), client)
    """);
        lab.write("b.py", """
    s = socket.socket(type=socket.SOCK_DGRAM)
    s.sendto(b'JOIN empty', ('localhost', 7002))
    for port, request in (7001, 'PUT ash v1'), (7002, 'PUT elm v2'), (7002, 'GET elm'), (7002, 'GET ash'):
        time.sleep(1)
        print(request)
        s.sendto(request.encode(), ('localhost', port))
        print(s.recv(99).decode())
    """);

        List<String> rows = rows("""
    stop: {at: 6s}
    nodes:
      a: {python: 'a.py {7000+n}', count: 2}
      b:
        python: b.py
        watch:
          - {line: 'PUT (.+) (.+)', begin: put, key: $1, value: $2}
          - {line: 'GET (.+)', begin: get, key: $1}
          - {line: 'IS (.+)', end: $1}
    expect: [{linearizable: map}]
    """);

        assertRows(1, ".*b -> a2: JOIN empty", rows);
        assertRows(0, ".*(elm|v2|prints).*", rows);
    }
}
