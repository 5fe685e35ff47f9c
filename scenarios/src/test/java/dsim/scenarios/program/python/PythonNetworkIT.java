package dsim.scenarios.program.python;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Programs among each other and with actors, under faults. What they see is what tcp(7), udp(7) and signal(7) say.
class PythonNetworkIT {

    private static final String PAIR = "nodes: {a: {python: a.py}, b: {python: b.py}}\n";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    void seeAKilledPeerCloseInOrderUnlessItHadUnreadData() throws IOException {
        lab.write("a.py", "s = socket.create_server(('', 5000)); kept = s.accept(), s.accept(); time.sleep(99)");
        lab.write("b.py", """
            idle, unread = (socket.create_connection(('localhost', 5000)) for _ in range(2))
            unread.send(b'x')
            print(idle.recv(1), socket.socket().connect_ex(('localhost', 5000)))
            unread.recv(1)
            """);

        lab.run(PAIR + "faults: [{at: 1s, crash: a}]")
                .assertSays(1, "b: b'' 111", "b raised ConnectionResetError", "at b.py:5");
    }

    @Test
    void connectToAPausedPeerWhichThenReadsAllAtOnce() throws IOException {
        lab.write("a.py", "s = socket.create_server(('', 5000)); print(s.accept()[0].recv(99))");
        lab.write(
                "b.py",
                "time.sleep(2); c = socket.create_connection(('a', 5000), 1); c.send(b'one'); time.sleep(1);"
                        + " c.send(b'two')");

        lab.run(PAIR + "faults: [{at: 1s, for: 5s, pause: a}]").assertSays(0, "6.000 s a: b'onetwo'");
    }

    @Test
    void keepAConnectionThroughACutButOpenNone() throws IOException {
        lab.write("a.py", "s = socket.create_server(('', 5000)); print(s.accept()[0].recv(9))");
        lab.write("b.py", """
            c = socket.create_connection(('a', 5000)); time.sleep(2); c.send(b'late')
            print(socket.socket().connect_ex(('a', 5000)), round(time.process_time()))
            """);

        lab.run("stop: {at: 300s}\n" + PAIR + "faults: [{at: 1s, for: 200s, cut: {between: [a, b]}}]")
                .assertSays(0, "b: 110 129", "a: b'late'");
    }

    @Test
    void loseAndDelaySingleMessagesByTheirNames() throws IOException {
        lab.write("a.py", """
            u = socket.socket(type=socket.SOCK_DGRAM); u.bind(('', 5000)); s = socket.create_server(('', 5000))
            slow, fast = s.accept()[0], s.accept()[0]
            print(u.recv(9), [(c.recv(9), round(time.process_time())) for c in (fast, slow)])
            """);
        lab.write("b.py", """
            for text in (b'SLOW', b'FAST'):
                socket.create_connection(('localhost', 5000)).send(text)
                socket.socket(type=socket.SOCK_DGRAM).sendto(b'PING ' + text, ('localhost', 5000))
                time.sleep(0.1)
            """);

        lab.run(PAIR + "network: {order: any}\nfaults: [{lose: b->a PING#1}, {delay: {message: b->a SLOW#1, by: 3s}}]")
                .assertSays(0, "b'PING FAST' [(b'FAST', 0), (b'SLOW', 3)]", "FAST 1, PING 2, SLOW 1");
    }

    @ParameterizedTest
    @CsvSource({"whole, 'ab|cd'", "merged, abcd", "split, 'a|b|c|d'"})
    void readWritesAsTheScenarioSays(String writes, String reads) throws IOException {
        lab.write(
                "a.py",
                "c = socket.create_server(('', 0)).accept()[0]; print('|'.join(iter(lambda: c.recv(9).decode(), '')))");
        lab.write(
                "b.py",
                "c = socket.create_connection((socket.gethostname(), int(sys.argv[1]))); c.send(b'ab'); c.send(b'cd')");

        lab.run("nodes: {a: {python: a.py}, b: {python: 'b.py {port:a}', writes: " + writes + "}}")
                .assertSays(0, "a: " + reads + " ");
    }

    @Test
    void sharePortsOnlyWithHostsOfTheirOwn() throws IOException {
        lab.write("a.py", """
            u = socket.socket(type=socket.SOCK_DGRAM); u.bind(('', 5000)); time.sleep(1)
            u.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            u.sendto(socket.gethostname().encode(), ('<broadcast>', 5000))
            print(sorted(u.recvfrom(9) for _ in range(2)))
            """);

        lab.run("nodes: {p: {python: a.py, count: 2}}").assertSays(1, "p2 raised OSError: [Errno 98]");
        lab.run("nodes: {p: {python: a.py, count: 2, host: ['vm{n}', '192.0.2.{n}']}}")
                .assertSays(0, "p2: [(b'vm1', ('192.0.2.1', 5000)), (b'vm2', ('192.0.2.2', 5000))]");
    }

    @Test
    void askTheClockServerTheFeedAndTheBitcoinPeer() throws IOException {
        lab.write("a.py", """
            import hashlib
            print(socket.create_connection(('localhost', 8011)).recv(99)[:16])
            u = socket.socket(type=socket.SOCK_DGRAM); u.bind((socket.gethostname(), 6000))
            request = socket.inet_aton(u.getsockname()[0]) + struct.pack('>H', 6000)
            socket.socket(type=socket.SOCK_DGRAM).sendto(request, ('localhost', 7000))
            print('quotes', len(u.recv(4096)) % 32)
            body = struct.pack('<i82x', 70015)
            check = hashlib.sha256(hashlib.sha256(body).digest()).digest()
            c = socket.create_connection(('seed.example', 18444))
            c.send(struct.pack('<I12sI4s', 0xDAB5BFFA, b'version', len(body), check) + body)
            print(c.recv(24)[4:11])
            """);

        lab.run("""
            nodes:
              clock: {run: time-server, params: {dialect: text, offset: 1h}}
              feed: {run: pricefeed, port: 7000}
              peer: {run: bitcoin-peer, host: seed.example, params: {network: regtest, short-chain: 3}}
              a: {python: a.py}
            """).assertSays(0, "a: b'2000-01-01 01:00'", "a: quotes 0", "a: b'version'", "version 1");
    }

    @Test
    void countAnOkOnlyAsTheAnswerToAnElection() throws IOException {
        lab.write("a.py", """
            s = socket.socket(type=2); s.bind(('', 7000))
            while True: s.sendto(b'OK', s.recvfrom(99)[1])
            """);
        lab.write("b.py", """
            s = socket.socket(type=2)
            for verb in b'PROBE', b'elect', b'ELECTION', b'PROBE', b'Victory': s.sendto(verb, ('a', 7000)); s.recv(9)
            input()
            """);

        lab.run("""
            nodes: {a: {python: a.py}, b: {python: b.py}}
            expect: [{metric: election.messages, min: 5, max: 5}]
            """).assertSays(0, "ELECTION 2", "OK 2", "COORDINATOR 1");
    }

    @Test
    void sendAnHttpRequestAsOneMessage() throws IOException {
        lab.write("a.py", "import http.server as h; h.HTTPServer(('', 80), h.BaseHTTPRequestHandler).serve_forever()");
        lab.write(
                "b.py",
                "import http.client as h; c = h.HTTPConnection('a'); c.request('POST', '/vote', 'me'); input()");

        lab.run("nodes: {a: {python: a.py}, b: {python: b.py}}").assertSays(0, "2 (HTTP 1, vote 1)");
    }

    @Test
    void electWithTheMembersOfAGcd() throws IOException {
        lab.write("a.py", """
            s = socket.create_server(('localhost', 0))
            gcd = socket.create_connection(('localhost', 23600))
            gcd.send(pickle.dumps(('JOIN', ((300, 1234567), s.getsockname()))))
            members = pickle.loads(gcd.recv(999))
            print('Victory')
            for address in set(members.values()) - {s.getsockname()}:
                socket.create_connection(address).send(pickle.dumps(('COORDINATOR', members)))
            while True:
                c = s.accept()[0]; c.recv(999); c.send(pickle.dumps('OK')); c.close()
            """);

        lab.run("""
            nodes:
              gcd: {run: gcd, params: {hosts: local, dialect: f19}}
              q: {run: gcd-bully, count: 2, params: {dialect: f19}}
              a: {python: a.py, start: {at: 3s}, watch: [{line: Victory, leader: self}]}
            faults: [{at: 10s, crash: leader}]
            expect: [{always: at-most-one-leader}, {finally: leader-agreed}]
            """)
                .assertSays(
                        0, "a crashes", "q2 leads, and all live nodes know it", "For elections, dsim's members send");
    }
}
