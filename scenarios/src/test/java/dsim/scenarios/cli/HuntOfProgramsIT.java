package dsim.scenarios.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a hunt among programs keeps and shows. */
@Tag("proof")
class HuntOfProgramsIT {

    @TempDir
    private Path directory;

    @Test
    void printsTheSmallestScenarioSoFarWithoutWaitingForARun() throws IOException, InterruptedException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        Path file = directory.resolve("hunt-s-1.yaml");
        try (ServerSocket checker = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            checker.setSoTimeout(120_000);
            lab.write("a.py", "print('up'); time.sleep(100)");
            lab.write("check.py", """
                    def check(run):
                        if os.path.exists("hunt-s-1.yaml") and "always" not in open("hunt-s-1.yaml").read():
                            socket.create_connection(("127.0.0.1", %d)).recv(1)
                        assert not run.faults, "it broke"
                    """.replace("%d", String.valueOf(checker.getLocalPort())));
            lab.write("s.yaml", """
                    stop: {at: 20s}
                    nodes: {a: {python: a.py, count: 3}}
                    chaos: {kinds: [crash], faults: 3..4, for: 1s..2s, from: 1s, to: 15s}
                    expect: [{finally: {checker: check.py}}, {always: {never-prints: down}}]
                    """);
            Process hunt = Program.process(directory, "hunt", "s.yaml", "--jobs", "1");
            try (Socket blocked = checker.accept()) {
                String kept = Files.readString(file);

                Program.signal(hunt, "INT");

                String report = new String(hunt.getInputStream().readAllBytes(), UTF_8);
                assertEquals(ExitCode.INTERRUPTED, hunt.waitFor());
                assertTrue(report.contains("it broke") && report.contains("hunt-s-1.yaml"), report);
                assertEquals(kept, Files.readString(file));
                assertFalse(kept.contains("always"), kept);
                assertEquals(-1, blocked.getInputStream().read(), "the checker has ended");
            } finally {
                hunt.destroyForcibly();
            }
        }
    }

    @Test
    void showsTheQuotedOperationsAndTheFaultsBetweenThem() throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("a.py", """
                is_first = not os.path.exists("started")
                open("started", "w").close()
                print("put k 0\\nok done\\nput k 1" if is_first else "get k")
                print("ok done" if is_first else "ok 0")
                for i in range(100):
                    time.sleep(0.02); print("put other", i); print("ok done")
                """);
        lab.write("s.yaml", """
                stop: {at: 9s}
                nodes:
                  a:
                    python: a.py
                    watch:
                      - {line: '^put (\\S+) (\\S+)', begin: put, key: $1, value: $2}
                      - {line: '^get (\\S+)', begin: get, key: $1}
                      - {line: '^ok (\\S+)', end: $1}
                faults: [{at: 1s, for: 1s, crash: a}, {at: 5s, for: 1s, crash: a, may-be-idle: true}]
                expect: [{linearizable: map}]
                """);

        Shell.Said said = lab.dsim("hunt s.yaml --seeds 1 --no-shrink --details");

        said.assertSays(1, "* begins: a write k = 1", "1.000 * fault: crash a", "* ends: a read k -> 0", "--debug a");
        assertFalse(said.out().contains("5.000 * fault"), said.out());
    }
}
