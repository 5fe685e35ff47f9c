package dsim.scenarios.program.watch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Which facts count as evidence, and what `hunt` does to find a failure. Edition 2 keeps the results of release 0.3.0.
@Tag("proof")
class ProgramFactsIT {

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    void aHistoryWithAnAnswerWithoutARequestIsOpen() throws IOException {
        lab.write("a.py", """
            print('put 1\\nget 0\\nend 0\\nend 1\\nend 2')
            """);
        lab.run("""
            nodes:
              p:
                python: a.py
                watch:
                  - {line: 'put (.*)', begin: put, value: $1, op: $1}
                  - {line: 'get (.*)', begin: get, op: $1}
                  - {line: 'end (.*)', end: none, op: $1}
            expect: [{linearizable: register}]
            """).assertSays(5, "end 2");

        lab.dsim("hunt s.yaml --seeds 1").assertSays(5, "1 vacuous, 0 failed", "end 2");
        lab.dsim("grade s.yaml . --seeds 1 --details").assertSays(5, "end 2");
    }

    @Test
    void messagesGiveFacts() throws IOException {
        lab.write("a.py", """
            me = int(sys.argv[1])
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(('localhost', 7000 + me))
            time.sleep(1)
            for other in (1, 2) if me == 3 else ():
                s.sendto(pickle.dumps(('Victory', {'value': other})), ('localhost', 7000 + other))
            time.sleep(99)
            """);
        String nodes = "nodes: {p: {python: 'a.py {n}', count: 3, watch: [RULES]}}\nexpect: ";

        lab.run(nodes.replace("RULES", "{sends: VICTORY, leader: self}, {receives: vic.*, leader: $sender}")
                        + "[{finally: leader-agreed}]")
                .assertSays(0, "p3 leads, and all live nodes know it");
        lab.run(nodes.replace("RULES", "{receives: VICTORY, content: ': (\\d)', decide: $1}") + "[{always: agreement}]")
                .assertSays(1, "p1 decided 1", "('p3->p2 Victory')");
        lab.run(nodes.replace("RULES", "{sends: VIC, decide: x}") + "[{always: agreement}]")
                .assertSays(5, "matched no sent message of group p; nearest: 'p3->p1 Victory'");
        lab.run(nodes.replace("RULES", "{sends: A, line: B, decide: x}") + "[]").assertSays(2, "exactly one of");
    }

    @Test
    void rulesAndCheckersReadTheSameMessagesHoweverWritesArrive() throws IOException {
        lab.write("a.py", """
            listener = socket.create_server(('localhost', 7000))
            kept = [listener.accept() for _ in range(2)]
            time.sleep(99)
            """);
        lab.write("b.py", """
            plain, http = (socket.create_connection(('localhost', 7000)) for _ in range(2))
            plain.send(b'SET value=10;'), plain.send(b'SET value=20;')
            http.send(b'POST /set HTTP/1.1\\r\\n\\r\\n'), http.send(b'value=30;')
            time.sleep(99)
            """);
        lab.write("c.py", """
            def check(run):
                assert [(m.type, m.content[-3:], m.arrived > 0) for m in run.messages] == [
                    ('SET', '10;', True), ('SET', '20;', True), ('set', '30;', True)]
            """);

        for (String writes : List.of("whole", "split", "merged")) {
            lab.run("""
                nodes:
                  a: {python: a.py, watch: [{receives: SET, content: '=(..);', deliver: $1}]}
                  b: {python: b.py, writes: %s, watch: [{sends: SET, content: '=(..);', deliver: $1}]}
                expect: [{finally: exactly-once}, {finally: {checker: c.py}}]
                """.formatted(writes)).assertSays(0, "2 nodes stayed up and delivered 3 messages once");
        }
    }

    @Test
    void aSwitchBeforeTheLineOfAReleaseIsNoOverlap() throws IOException {
        lab.write("a.py", """
            me, s = int(sys.argv[1]), socket.socket(type=socket.SOCK_DGRAM)
            s.bind(('localhost', 7000 + me))
            threading.Thread(target=time.sleep, args=[99]).start()
            time.sleep(me)
            while me == 2 or s.recv(9):
                print('enter'), time.sleep(1)
                s.sendto(b'TOKEN', ('localhost', 7003 - int(sys.argv[1])))
                time.sleep(float(sys.argv[2])) if sys.argv[2] != '0' else None
                print('leave')
                me = 0
            """);
        lab.write("s.yaml", """
            stop: {at: 9s}
            nodes: {p: {python: 'a.py {n} 0', count: 2, watch: [{line: enter, acquire: x}, {line: leave, release: x}]}}
            expect: [{always: mutual-exclusion}]
            """);
        String hunt = "hunt s.yaml --seeds 1..6 --no-shrink";

        lab.dsim(hunt).assertSays(0, "on the default network");
        lab.dsim(hunt + " --set nodes.p.edition=2").assertSays(1, "still held it");
        lab.write("s.yaml", Files.readString(lab.directory().resolve("s.yaml")).replace("{n} 0", "{n} 0.5"));
        lab.dsim(hunt).assertSays(1, "6 failed");
    }

    @Test
    void aServerThatDiesWithSomeSeedsDoesNotHangWithOthers() throws IOException {
        lab.write(
                "a.py",
                "threading.Thread(target=lambda: 1 / random.randrange(2) and threading.Event().wait()).start()");
        lab.write("s.yaml", "stop: {at: 9s}\nnodes: {p: {python: a.py}}");

        lab.dsim("hunt s.yaml --seeds 1..6 --no-shrink").assertSays(1, "3 passed, 3 failed");
    }

    /// The errors are those of Linux with `ulimit -n 1024`.
    @Test
    void aProgramHasATerminalAndALimitOfDescriptors() throws IOException {
        lab.write("a.py", """
            import resource, termios, tty
            before = termios.tcgetattr(sys.stdin)
            tty.setcbreak(sys.stdin)
            print('key', sys.stdin.read(1), before[3] & termios.ICANON > termios.tcgetattr(0)[3] & termios.ICANON)
            kept = []
            try:
                while len(kept) < 2000: kept.append(socket.socket())
            except OSError as e:
                print(len(kept), e)
            resource.setrlimit(resource.RLIMIT_NOFILE, (1100, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
            socket.socket()
            """);

        lab.run("nodes: {p: {python: a.py, input: [s]}}")
                .assertSays(0, "key s True", "1021 [Errno 24] Too many open files");
    }

    @Test
    void huntAimsFaultsAtAShortCommit() throws IOException {
        lab.write("chair.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            time.sleep(5)
            for port in 7581, 7582:
                s.sendto(b'ADOPT %d' % time.time(), ('localhost', port))
                s.recv(9)
            """);
        lab.write("m.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(('localhost', 7580 + int(sys.argv[1])))
            while True: s.sendto(b'DONE', s.recvfrom(99)[1])
            """);
        lab.write("s.yaml", """
            stop: {at: 20s}
            nodes:
              chair: {python: chair.py}
              m: {python: "m.py {n}", count: 2, watch: [{receives: ADOPT, content: '\\d+', deliver: $0}]}
            chaos: {kinds: [crash], nodes: chair, faults: 1..1, for: 50ms..200ms}
            expect: [{finally: exactly-once}]
            """);

        lab.dsim("hunt s.yaml --no-shrink").assertSays(1, "but m2 did not", "{at: 5.00");
        lab.dsim("hunt s.yaml --seeds 1..10 --no-variations").assertSays(0);
    }

    @Test
    void huntKeepsAThreadAwayForSeveralHops() throws IOException {
        lab.write("a.py", """
            import queue
            hops = [queue.Queue() for _ in range(6)]
            def forward(i):
                while True: hops[i + 1].put(hops[i].get())
            for i in range(5): threading.Thread(target=forward, args=[i], daemon=True).start()
            for n in range(8):
                time.sleep(1)
                hops[0].put(n)
                assert hops[5].qsize() == n
            """);
        lab.write("s.yaml", "stop: {at: 20s}\nnodes: {p: {python: a.py, switches: {at: ['a.py:9']}}}");

        lab.dsim("hunt s.yaml --no-shrink").assertSays(1, "AssertionError");
    }

    @Test
    void shrinkingKeepsTheFaultThatACheckWaitsFor() throws IOException {
        lab.write("a.py", "time.sleep(99)");
        lab.write("s.yaml", """
            stop: {at: 9s}
            nodes: {p: {python: a.py, count: 2}}
            faults: [{at: 2s, for: 4s, crash: p2}]
            expect: [{finally: {prints: p2 is down}}]
            """);

        lab.dsim("hunt s.yaml").assertSays(1);

        String smallest = Files.readString(lab.directory().resolve("hunt-s-1.yaml"));
        assertTrue(smallest.contains("{at: 2s, for: 4s, crash: p2}"), smallest);
    }
}
