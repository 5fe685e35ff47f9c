package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.junit.jupiter.api.Assertions.assertEquals;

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

/** Rules understand the usual output of programs, and a check does not pass if they have dropped something. */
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put a, no, no, is ok, get, no, is a               | PASS
        put a, is ok, put b, no, is ok, get, is a         | FAIL
        put a, is ok, put b, no, get, is b                | FAIL
        put a, is ok, put b, no, > ping, get, is b        | FAIL
        put a, is ok, put b, no, > put b, get, is b       | PASS
        put b, > b, > b, no, get, is b                    | PASS
        put b, > b, no, > b, no, get, is b                | FAIL
        no, put a, put a, is ok, is ok, get, is a         | PASS
        put a, is ok, get, is a, read, is b               | VACUOUS
        put a, get, is ok, is a                           | VACUOUS
        is ready, put a, is ok, put b, is ok, get, is a   | FAIL
        """)
    void placesEachAnswer(String steps, Status expected) throws IOException {
        assertOutcome(expected, runClient(steps));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put a, > a, no, > a, no, > a, is ok, get, is a       | 2
        put a, > a, no, > a, is ok, put a, is ok, get, is a  | 3
        put a, > a, no, > a, get, is a                       | 1
        """)
    void countsARedirectedWriteOnce(String steps, long answered) throws IOException {
        assertEquals(
                answered,
                runClient(steps).verdicts().get(0).judged().orElseThrow().count());
    }

    /** The client prints the steps, except that it sends the steps that begin with an arrow. */
    private RunResult runClient(String steps) throws IOException {
        return run(
                UDP + "for step in '" + steps + "'.split(', ') * (n == 1):\n"
                        + "    nap(1); udp.sendto(step.encode(), ('p2', 6002)) if step[0] == '>' else print(step)",
                2,
                "{line: 'put (.)', begin: put, value: $1}, {line: get, begin: get}, {line: 'is (.+)', end: $1}, {line: 'no', fail: true}",
                "expect: [{linearizable: register}]");
    }

    /** Each step takes a second, and its number is its {@code op}. The node prints the second list of steps after a restart. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 put b, > b, > b, 2 get, 2 is b, 1 no, > b, 1 is ok | up                        | PASS
        1 put b, > b, 1 no, 2 get, 2 is b, > b, 1 is ok      | up                        | PASS
        1 put a, 1 is ok, 2 put b                            | 3 get, 2 is ok, 3 is a    | PASS
        1 put a, 1 is ok, 2 put b                            | 2 is ok, 3 get, 3 is a    | FAIL
        starts z, 1 put a, 1 is ok                           | starts z, 2 get, 2 is a   | PASS
        starts z, 1 put a, 1 is ok                           | starts z, 2 get, 2 is z   | FAIL
        starts z, 1 put a, 1 no, 2 get, 2 is z               | up                        | VACUOUS
        """)
    void followsOperationsThroughTimeoutsAndRestarts(String before, String after, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        UDP + "steps = '" + after + "' if os.path.exists(f'up{n}') else '" + before + "'\n"
                                + "os.makedirs(f'up{n}', exist_ok=True)\nfor step in steps.split(', ') * (n == 1):\n"
                                + "    nap(1); udp.sendto(step.encode(), ('p2', 6002)) if step[0] == '>' else print(step)",
                        2,
                        "{line: '(.) put (.)', begin: put, op: $1, value: $2}, {line: '(.) get', begin: get, op: $1},"
                                + " {line: '(.) is (.+)', end: $2, op: $1}, {line: '(.) no', fail: true, op: $1},"
                                + " {line: 'starts (.)', begin: put, value: $1, end: none}",
                        "faults: [{at: 15s, for: 1s, crash: p1}], expect: [{linearizable: register}]"));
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
        print(f'a=1 b={n}')             | {line: '(.)=(.)', state: $2, key: $1} | finally: same-state       | VACUOUS
        print(f'got {n}, got 0')        | {line: 'got (.)', unique: $1}         | always: unique            | VACUOUS
        print(*'aab' if n > 1 else 'aba', sep=chr(10)) | {line: '(.)', deliver: $1} | always: same-order    | VACUOUS
        print(f'a=1 b={n}') | {line: 'a=(.)', state: $1, key: a}, {line: 'b=(.)', state: $1, key: b} | finally: same-state | FAIL
        nap(n); print('in' * (n < 3)); nap(.5); print('out') | {line: in, acquire: a}, {line: out, release: a} | always: mutual-exclusion | VACUOUS
        print('out'); nap(n); print('in'); nap(.5); print('out') | {line: in, acquire: a}, {line: out, release: a} | always: mutual-exclusion | PASS
        udp.sendto(b'LOG %9000d' % n, ('p1', 6001)) | {sends: LOG, content: '(.+)', decide: $1} | always: agreement | FAIL
        udp.sendto(bytes(50) + bytes([n]), ('p1', 6001)) | {sends: Data, content: '(.+)', decide: $1} | always: agreement | FAIL
        udp.sendto(bytes(50), ('p1', 6001)) | {sends: Data, content: '(.+)', decide: $1} | always: agreement | PASS
        import pickle, types; udp.sendto(pickle.dumps(types.SimpleNamespace(v=n)), ('p1', 6001)) | {sends: '.+', content: '(.+)', decide: $1} | always: agreement | VACUOUS
        print('to p1'); print('to p2')  | {line: 'to (.+)', link: $1} | at: end, metric: overlay.components, max: 1 | PASS
        print('to p1'); print('to p9')  | {line: 'to (.+)', link: $1} | at: end, metric: overlay.components, max: 1 | VACUOUS
        """)
    void readsEverythingOrDoesNotPass(String program, String rules, String check, Status expected) throws IOException {
        assertOutcome(expected, run(UDP + "nap(1); " + program, 3, rules, "expect: [{" + check + "}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        6003                                      | PASS
        [6003, 'p3:6003', ('127.0.0.1', 6003)][n - 1] | PASS
        'self' if n == 3 else 6003                | PASS
        'self' if n == 3 else 6002                | FAIL
        6003 - n % 2                              | FAIL
        6009                                      | FAIL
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
    @CsvSource(delimiter = '|', textBlock = """
        finally: {prints: alive, each: [p1, p2]} | PASS
        finally: {prints: alive, node: p3}       | FAIL
        finally: has-leader                      | FAIL
        always: at-most-one-leader               | FAIL
        """)
    void crashesOnlyTheLeaderOfTheHighestTerm(String check, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        "nap(n); print('term', 7 + n); nap(9); print('alive')",
                        3,
                        "{line: 'term (.+)', leader: self, term: $1}, {line: follower, leader: other}",
                        "faults: [{at: 5s, crash: leader}], expect: [{" + check + "}]"));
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
    void readsALongLineOfJava() throws IOException {
        assertOutcome(Status.FAIL, runJava("System.out.println(\"log \" + text);", "same-state"));
    }

    private RunResult runJava(String statements, String check) throws IOException {
        return runJava(statements, "line: 'log (.+)'", check);
    }

    /** The variable {@code text} of the two nodes differs only in its last character. */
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

    @Test
    void doesNotExcuseAMissedMessageByAPauseThatACrashHasEnded() throws IOException {
        assertOutcome(
                Status.VACUOUS,
                run(
                        "nap(5); print(1); nap(15); n < 3 and print(2)",
                        3,
                        "{line: '(.)', deliver: $1}",
                        "faults: [{at: 1s, pause: p3}, {at: 2s, for: 1s, crash: p3}], expect: [{finally: exactly-once}]"));
    }

    /** The node p2 is down from 5 s to 7 s, and is later paused at random. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1  | after: start                | PASS
        6  | after: crash                | PASS
        6  | after: restart              | FAIL
        8  | after: restart              | PASS
        8  | after: calm                 | FAIL
        8  | after: calm, since: restart | PASS
        18 | after: calm                 | PASS
        """)
    void needsALineThatIsNewerThanTheFault(int seconds, String after, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        "nap(" + seconds + "); print('answered')",
                        2,
                        "",
                        "faults: [{at: 5s, for: 2s, crash: p2}], chaos: {kinds: [pause], nodes: p2, faults: 1, for: 1s, from: 10s, to: 15s},"
                                + " expect: [{eventually: {prints: answered, node: p1}, within: 10s, " + after + "}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        print(1)                      | [p2, p3, p4] | VACUOUS
        print(1)                      | [p4]         | PASS
        print(1); n == 4 and print(1) | [p4]         | FAIL
        """)
    void needsTwoNodesThatDeliveredExactlyOnce(String program, String restarted, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        program,
                        4,
                        "{line: '(.)', deliver: $1}",
                        "faults: [{at: 5s, for: 1s, crash: " + restarted + "}], expect: [{finally: exactly-once}]"));
    }
}
