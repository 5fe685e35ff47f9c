package dsim.scenarios.program.watch;

import static dsim.scenarios.program.watch.ScriptedNodes.assertOutcome;

import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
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

    /** The client prints the steps, except that it sends the steps that begin with an arrow. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        put a, no, no, is ok, get, no, is a               | PASS
        put a, is ok, put b, no, is ok, get, is a         | FAIL
        put a, is ok, put b, no, get, is b                | FAIL
        put a, is ok, put b, no, > ping, get, is b        | FAIL
        put a, is ok, put b, no, > put b, get, is b       | PASS
        no, put a, put a, is ok, is ok, get, is a         | PASS
        put a, is ok, get, is a, read, is b               | VACUOUS
        put a, get, is ok, is a                           | VACUOUS
        is ready, put a, is ok, put b, is ok, get, is a   | FAIL
        """)
    void placesEachAnswer(String steps, Status expected) throws IOException {
        assertOutcome(
                expected,
                run(
                        UDP + "for step in '" + steps + "'.split(', ') * (n == 1):\n"
                                + "    nap(1); udp.sendto(step.encode(), ('p2', 6002)) if step[0] == '>' else print(step)",
                        2,
                        "{line: 'put (.)', begin: put, value: $1}, {line: get, begin: get}, {line: 'is (.+)', end: $1}, {line: 'no', fail: true}",
                        "expect: [{linearizable: register}]"));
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

    @Test
    void readsALongLineOfJava() throws IOException {
        assertOutcome(Status.FAIL, runJava("System.out.println(\"log \" + text);", "same-state"));
    }

    /** The variable {@code text} of the two nodes differs only in its last character. */
    private RunResult runJava(String statements, String check) throws IOException {
        Files.writeString(
                directory.resolve("P.java"),
                "class P { public static void main(String[] n) throws Exception {"
                        + "String text = \"x\".repeat(30000) + n[0];"
                        + "var udp = new java.net.DatagramSocket(7000 + Integer.parseInt(n[0])); Thread.sleep(1000);"
                        + statements + "}}");
        return ScenarioRun.of(new ScriptedNodes(directory)
                .read(
                        "{stop: {at: 5s}, nodes: {p: {java: 'P.java {n}', count: 2, watch: [{line: 'log (.+)', state: $1}]}},"
                                + " expect: [{finally: " + check + "}]}"));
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
