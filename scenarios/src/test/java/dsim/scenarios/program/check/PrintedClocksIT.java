package dsim.scenarios.program.check;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;

import dsim.document.Status;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Real programs for Cristian's algorithm under the check `clocks-within-bound`, and the advice for other labs.
class PrintedClocksIT {
    private static final String SERVER = """
            import socket, sys, time
            door = socket.create_server(("", 8000))
            while True:
                with door.accept()[0] as guest:
                    now = time.time() + float(sys.argv[1])
                    print("time is", now)
                    guest.sendall(b"%f" % now)
            """;

    /// The first argument is the share of the round trip that the client adds.
    private static final String CLIENT = """
            import datetime, socket, sys, time
            for _ in range(3):
                began = time.monotonic()
                link = socket.create_connection(("localhost", 8000))
                began = began if "handshake" in sys.argv else time.monotonic()
                text = link.makefile().read()
                server = datetime.datetime.fromisoformat(text).timestamp() if ":" in text else float(text)
                print("time is", "%.6f" % (server + float(sys.argv[1]) * (time.monotonic() - began)))
                time.sleep(3)
            """;

    private static final String WATCH = "watch: [{line: 'time is (.*)', clock: $1}]";

    private final Path directory;
    private final PythonLab lab;

    PrintedClocksIT(@TempDir Path directory) {
        this.directory = directory;
        this.lab = new PythonLab(directory);
    }

    @BeforeEach
    void writePrograms() throws IOException {
        PythonLab.assumePython();
        lab.write("server.py", SERVER);
        lab.write("client.py", CLIENT);
    }

    private static String scenario(String server, String arguments, String offset, String latency) {
        return """
                stop: {at: 15s}
                network: {latency: %s}
                nodes:
                  server: {%s}
                  c: {python: client.py %s, count: 2, start: {at: 1s}, clock: {offset: %s}, %s}
                expect: [{finally: clocks-within-bound}]
                """.formatted(latency, server.replace("WATCH", WATCH), arguments, offset, WATCH);
    }

    /// With a constant latency, the bound is 0, and only half the round trip gives the server's time.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            python: server.py 0, clock: {offset: -7s}             | 0.5           | 20s | 100ms       | PASS
            python: server.py 0                                   | 0             | 20s | 100ms       | FAIL
            python: server.py 0                                   | 1.5           | 20s | 100ms       | FAIL
            python: server.py 0                                   | 0.5 handshake | 20s | 100ms       | VACUOUS
            python: server.py 0                                   | 1             | 20s | 100ms       | VACUOUS
            python: server.py 0                                   | 0.5           | 20s | 10ms..200ms | PASS
            python: server.py 0                                   | 0.5           | 0s  | 100ms       | VACUOUS
            python: server.py 0                                   | 0             | 20s | 1ms         | VACUOUS
            python: server.py 90, WATCH                           | 0.5           | 20s | 100ms       | PASS
            python: server.py 90, WATCH                           | 0             | 20s | 100ms       | FAIL
            run: time-server, params: {dialect: text}, port: 8000 | 0.5           | 20s | 100ms       | PASS
            run: time-server, params: {dialect: text}, port: 8000 | 0             | 20s | 100ms       | FAIL
            """)
    @Tag("proof")
    void judgesTheTimeAfterEachAnswer(String server, String arguments, String offset, String latency, Status outcome)
            throws IOException {
        assertOutcome(
                outcome,
                ScenarioRun.of(new ScriptedNodes(directory).read(scenario(server, arguments, offset, latency))));
    }

    @ParameterizedTest
    @CsvSource({"0.5, PASS", "0, FAIL"})
    void aWaitBeforeTheRequestIsNoPartOfTheRoundTrip(String share, Status outcome) throws IOException {
        lab.write("server.py", """
                import socket, time
                door = socket.create_server(("", 8000))
                for guest in [door.accept()[0] for _ in range(2)]:
                    guest.recv(9)
                    guest.sendall(b"%f" % time.time())
                """);
        lab.write("client.py", """
                import socket, sys, time
                link = socket.create_connection(("localhost", 8000))
                time.sleep(2)
                began = time.monotonic()
                link.sendall(b"time?")
                print("time is", "%.6f" % (float(link.recv(99)) + float(sys.argv[1]) * (time.monotonic() - began)))
                """);

        assertOutcome(
                outcome,
                ScenarioRun.of(
                        new ScriptedNodes(directory).read(scenario("python: server.py", share, "20s", "100ms"))));
    }

    @ParameterizedTest
    @CsvSource({"0.5, 0", "0, 1"})
    void aReplayGivesTheSameVerdict(String share, int exitCode) throws IOException {
        lab.write("s.yaml", scenario("python: server.py 0", share, "20s", "100ms"));

        lab.dsim("run s.yaml --out r").assertSays(exitCode, "remaining error");
        lab.dsim("replay r --run-programs").assertSays(0);
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource({"0.5, 0", "-0.5, 1"})
    void aHuntBlamesOnlyTheWrongClient(String share, int exitCode) throws IOException {
        lab.write(
                "s.yaml",
                scenario("python: server.py 0", share, "20s", "50ms..200ms")
                        + "chaos: {kinds: [pause, loss, slow], faults: 3, for: 200ms..1s, from: 1s, to: 6s}");

        lab.dsim("hunt s.yaml --seeds 1..10 --no-shrink").assertSays(exitCode);
    }

    @ParameterizedTest
    @CsvSource({
        "clocks-agree, clock: $1",
        "within-bound, clock: $1",
        "successors-right, successor: $2",
        "keys-at-their-owner, successor: $2",
        "no-false-loops, assignment-forex"
    })
    void aRefusedCheckNamesTheWayOn(String check, String advice) throws IOException {
        lab.write("s.yaml", "{stop: {at: 1s}, nodes: {c: {python: client.py}}, expect: [{finally: " + check + "}]}");

        lab.dsim("check s.yaml").assertSays(2, advice);
    }

    @Test
    void aRunWithoutChecksOfItsOwnSaysSo() throws IOException {
        lab.write("s.yaml", "{stop: {at: 1s}, nodes: {server: {python: server.py 0}}}");

        lab.dsim("run s.yaml").assertSays(0, "nothing else was checked");
    }

    @Test
    void theAnswerNamesAMasterWithTheWrongSign() throws IOException {
        lab.write("master.py", """
                import socket, time
                from datetime import datetime
                door = socket.create_server(("", 8080))
                slaves = [door.accept()[0] for _ in range(2)]
                while True:
                    behind = []
                    for slave in slaves:
                        clock = datetime.fromisoformat(slave.recv(26).decode())
                        behind.append(datetime.now() - clock)
                    for slave in slaves:
                        slave.send(str(datetime.now() + (behind[0] + behind[1]) / 2).encode())
                """);
        lab.write("s.yaml", """
                stop: {at: 44s}
                nodes:
                  master: {python: master.py}
                  s: {run: berkeley-slave, count: 2, clock: {offset: 30s}, start: {at: 1s}}
                """);

        lab.dsim("run s.yaml --brief").assertSays(0, "suspects that master");
    }
}
