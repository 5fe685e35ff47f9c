package dsim.scenarios.hunt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What a hunt among programs keeps and shows.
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
                // A comment in the first line marks the file until the search ends.
                assertEquals(kept.replaceFirst("^#.*\n", ""), Files.readString(file));
                assertFalse(kept.contains("always"), kept);
                assertEquals(-1, blocked.getInputStream().read(), "the checker has ended");
            } finally {
                hunt.destroyForcibly();
            }
        }
    }

    @Test
    void findsARaceInAJarThatIsNamedAndOtherwiseNamesTheJar() throws IOException {
        JavaLab lab = new JavaLab(directory);
        lab.write(
                "library/Ledger.java",
                "package com.shop; public class Ledger { public int entries; public void add() { entries++; } }");
        String classes = directory.resolve("library").toString();
        tool("javac", "-d", classes, classes + "/Ledger.java");
        tool("jar", "cf", directory.resolve("ledger.jar").toString(), "-C", classes, "com");
        lab.program("Main", """
                com.shop.Ledger ledger = new com.shop.Ledger();
                Runnable work = () -> { for (int i = 0; i < 20; i++) ledger.add(); };
                Thread a = new Thread(work), b = new Thread(work);
                a.start(); b.start(); a.join(); b.join();
                System.out.println(ledger.entries == 40 ? "whole" : "LOST");""");
        lab.write("s.yaml", """
                stop: {at: 30s}
                nodes: {a: {java: -cp ledger.jar Main.java}}
                expect: [{always: {never-prints: LOST}}]
                """);

        lab.dsim("hunt s.yaml --seeds 1").assertSays(0, "not in the JDK, ledger.jar");
        lab.dsim("run s.yaml --set nodes.a.switches.in=[com.sho]").assertSays(2, "com.sho, but");
        lab.dsim("hunt s.yaml --set nodes.a.switches.in=[com.shop]")
                .assertSays(1, "at: [\"Ledger.java:1\"", "in: [com.shop]", "classes, ledger.jar; not in the JDK.");
    }

    @Test
    void switchesThreadsInAPythonPackageThatIsNamed() throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("site-packages/shop.py", "n = 0\ndef add():\n    global n\n    n = int(n) + 1");
        lab.write("a.py", """
                import shop
                def work():
                    for i in range(20): shop.add()
                threads = [threading.Thread(target=work), threading.Thread(target=work)]
                for each in threads: each.start()
                for each in threads: each.join()
                print("whole" if shop.n == 40 else "LOST")
                """);
        lab.write("s.yaml", """
                stop: {at: 9s}
                nodes: {a: {python: PYTHONPATH=site-packages a.py}}
                expect: [{always: {never-prints: LOST}}]
                """);

        lab.dsim("hunt s.yaml --set nodes.a.switches.in=[shop]").assertSays(1, "at: [\"shop.py:5\"]");
        lab.dsim("run s.yaml --set nodes.a.switches.in=[shoe]").assertSays(2, "'shoe', which is no installed package");
    }

    private static void tool(String name, String... arguments) {
        assertEquals(0, ToolProvider.findFirst(name).orElseThrow().run(System.out, System.err, arguments));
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

        said.assertSays(1, "a writes k = 1", "1.000 a crashes", "a reads k = 0", "--debug a");
        assertFalse(said.out().contains("5.000  a crashes"), said.out());
    }

    @ParameterizedTest
    @CsvSource({"raise ValueError(), 1, false", "pass, 5, true"})
    void warnsOfAnUntestedCheckUnlessAFailureHasCutTheRun(String statement, int exitCode, boolean warns)
            throws IOException {
        PythonLab lab = new PythonLab(directory);
        lab.write("a.py", statement);
        lab.write(
                "s.yaml",
                "{stop: {at: 9s}, nodes: {a: {python: a.py}}, expect: [{eventually: {prints: back}, within: 1s, after: restart}]}");

        Shell.Said said = lab.dsim("hunt s.yaml --seeds 1 --no-shrink --json");

        said.assertSays(exitCode);
        assertEquals(warns, said.out().contains("in 1 of 1 run, 'eventually"), said.out());
    }
}
