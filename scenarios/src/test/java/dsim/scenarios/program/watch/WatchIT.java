package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;

import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Rules understand the usual output of programs, and a check does not pass if they have dropped something.
@Tag("proof")
class WatchIT {

    private static final String UDP = "udp = socket.socket(type=socket.SOCK_DGRAM); udp.bind(('', 6000 + n))\n";

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsPython() {
        ScriptedNodes.assumePython();
    }

    private RunResult run(String program, int nodes, String rules, String rest) throws IOException {
        return new ScriptedNodes(directory).run(program, "count: " + nodes + ", watch: [" + rules + "]", rest);
    }

    @Test
    void acceptsANodeThatStartsReleasedAndNeverGetsTheLock() throws IOException {
        assertOutcome(
                Status.PASS,
                run(
                        "print('RELEASED')\nif n < 3: nap(n); print('HELD'); nap(.5); print('RELEASED')",
                        3,
                        "{line: HELD, acquire: a}, {line: RELEASED, release: a}",
                        "expect: [{always: mutual-exclusion}]"));
    }

    @ParameterizedTest
    @CsvSource({"1, PASS", "n, FAIL"})
    void readsALongMessageAfterItsLength(String last, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        "server = socket.create_server(('', 6000 + n)); nap(1); body = b'LOG %9000d' % " + last + "\n"
                                + "tcp = socket.create_connection((f'p{3 - n}', 6003 - n)); tcp.sendall(len(body).to_bytes(4, 'big') + body)",
                        2,
                        "{sends: LOG, content: '(.+)', decide: $1}",
                        "expect: [{always: agreement}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        print('x' * (2**20 - 1) + '1')  | {line: '(.+)', state: $1}             | finally: same-state       | PASS
        print('x' * (2**20 - 2), n)     | {line: '(.+)', state: $1}             | finally: same-state       | FAIL
        print('x' * 2**20, n)           | {line: '(.+)', state: $1}             | finally: same-state       | VACUOUS
        print('x' * 2**20, 'bad')       | ``                                    | always: {never-prints: b} | VACUOUS
        print('x' * 2**20, 'bad')       | ``                                    | finally: {prints: x}      | PASS
        udp.sendto(b'LOG %9000d' % n, ('p1', 6001)) | {sends: LOG, content: '(.+)', decide: $1} | always: agreement | FAIL
        udp.sendto(bytes(50) + bytes([n]), ('p1', 6001)) | {sends: Data, content: '(.+)', decide: $1} | always: agreement | FAIL
        udp.sendto(bytes(50), ('p1', 6001)) | {sends: Data, content: '(.+)', decide: $1} | always: agreement | PASS
        import pickle, types; udp.sendto(pickle.dumps(types.SimpleNamespace(v=n)), ('p1', 6001)) | {sends: '.+', content: '(.+)', decide: $1} | always: agreement | FAIL
        """)
    void readsEverythingOrDoesNotPass(String program, String rules, String check, Status expected) throws IOException {
        assertOutcome(expected, run(UDP + "nap(1); " + program, 3, rules, "expect: [{" + check + "}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        [6003, 'p3:6003', ('127.0.0.1', 6003)][n - 1] | PASS
        'self' if n == 3 else 6002                | FAIL
        """)
    void understandsTheAddressOfALeaderThatBindsItLater(String leader, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        "print('is', " + leader + "); nap(n)\n" + UDP,
                        3,
                        "{line: 'is (.+)', leader: $1}",
                        "expect: [{finally: leader-agreed}]"));
    }

    @ParameterizedTest
    @CsvSource({"m.content, VACUOUS", "m.data, PASS"})
    void doubtsACheckerOnlyIfItReadsACutContent(String read, Status expected) throws IOException {
        Files.writeString(
                directory.resolve("c.py"), "def check(run):\n    assert all(" + read + " for m in run.messages)\n");

        assertOutcome(
                expected,
                runJava(
                        "var out = new java.io.ByteArrayOutputStream(); new java.io.ObjectOutputStream(out).writeObject(text);"
                                + "new java.net.DatagramSocket().send(new java.net.DatagramPacket(out.toByteArray(), out.size(), java.net.InetAddress.getByName(\"p1\"), 7001));",
                        "{checker: c.py}"));
    }

    @ParameterizedTest
    @CsvSource({"term=(.), PASS", "entries=(.+), VACUOUS"})
    void doubtsARuleOnlyIfItCapturesAnObjectThatIsNotShown(String content, Status expected) throws IOException {
        assertOutcome(
                expected,
                runJava(
                        "record Entry(String value) implements java.io.Serializable {} record Log(int term, Entry... entries) implements java.io.Serializable {}"
                                + "var out = new java.io.ByteArrayOutputStream(); new java.io.ObjectOutputStream(out).writeObject(new Log(1, new Entry(n[0])));"
                                + "udp.send(new java.net.DatagramPacket(out.toByteArray(), out.size(), java.net.InetAddress.getByName(\"p1\"), 7001));",
                        "sends: Log, content: '" + content + "'",
                        "same-state"));
    }

    @Test
    void doesNotLetACheckerPassAProgramThatDoesNothing() throws IOException {
        Files.writeString(directory.resolve("c.py"), "def check(run): pass");

        assertOutcome(Status.VACUOUS, run("", 1, "", "expect: [{finally: {checker: c.py}}]"));
    }

    @Test
    void recognizesACopyThatWaitedInABufferOfJava() throws IOException {
        assertOutcome(
                Status.PASS,
                runJava(
                        "var log = new java.io.PrintWriter(\"a.log\"); log.println(\"log \" + n[0]); System.out.println(\"log \" + n[0]);"
                                + "Thread.sleep(500); System.out.println(\"log 9\"); log.close();",
                        "same-state"));
    }

    @Test
    void readsALongLineOfJava() throws IOException {
        assertOutcome(Status.FAIL, runJava("System.out.println(\"log \" + text);", "same-state"));
    }

    private RunResult runJava(String statements, String check) throws IOException {
        return runJava(statements, "line: 'log (.+)'", check);
    }

    /// The variable `text` of the two nodes differs only in its last character.
    private RunResult runJava(String statements, String source, String check) throws IOException {
        Files.writeString(
                directory.resolve("P.java"),
                "class P { public static void main(String[] n) throws Exception {"
                        + "String text = \"x\".repeat(30000) + n[0];"
                        + "var udp = new java.net.DatagramSocket(7000 + Integer.parseInt(n[0])); Thread.sleep(1000);"
                        + statements + "}}");
        return ScenarioRun.of(new ScriptedNodes(directory)
                .read("{stop: {at: 5s}, nodes: {p: {java: 'P.java {n}', count: 2, watch: [{" + source
                        + ", state: $1}]}}," + " expect: [{finally: " + check + "}]}"));
    }
}
