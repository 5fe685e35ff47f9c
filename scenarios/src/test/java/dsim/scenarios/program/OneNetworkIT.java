package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Timeouts, slow writes, buffers of datagrams and socket options. The expected values are those of Linux 7.3.
@Tag("proof")
class OneNetworkIT {

    @TempDir
    Path directory;

    private PythonLab lab() {
        return new PythonLab(directory);
    }

    @BeforeEach
    void requirePython() {
        PythonLab.assumePython();
    }

    @ParameterizedTest
    @CsvSource({"lan, 128.000", "{tcp-timeout: 20s}, 21.000"})
    void actorsAndProgramsGiveUpAtTheSameTime(String network, String time) throws IOException {
        lab().write("p.py", "print(socket.socket().connect_ex(('server', 1)) == 110)");

        Shell.Said said = lab().run("network: " + network + "\n" + """
                stop: {at: 200s}
                faults: [{at: 500ms, partition: {blocks: [server, [client, p]]}}]
                nodes:
                  server: {run: uppercase-server, params: {transport: tcp}}
                  client: {run: uppercase-client, params: {transport: tcp, answer-within: 190s}, start: {at: 1s}}
                  p: {python: p.py, start: {at: 1s}}
                """);

        said.assertSays(0, time + " s p: True", time + " s client");
    }

    @ParameterizedTest
    @CsvSource({"128kbit/s, any, 60000 True", "10Mbit/s, any, 60000 False", "128kbit/s, whole, 60000 False"})
    void aWriteComesInPartsOnlyOnASlowLine(String rate, String reads, String expected) throws IOException {
        lab().write("s.py", "socket.create_server(('', 7000)).accept()[0].sendall(bytes(60000))");
        lab().write("c.py", """
                s = socket.create_connection(('s', 7000))
                times, sizes = zip(*[(time.time(), len(part)) for part in iter(lambda: s.recv(65536), b'')])
                assert all(later - earlier < .21 for earlier, later in zip(times, times[1:]))
                print(sum(sizes), len(sizes) > 1)
                """);

        lab().run("network: {latency: 1ms, bandwidth: " + rate + "}\n"
                        + "nodes: {s: {python: s.py}, c: {python: c.py, reads: " + reads + "}}")
                .assertSays(0, "c: " + expected);
    }

    @Test
    void aSocketKeepsAsManyDatagramsAsOnLinux() throws IOException {
        lab().write("p.py", """
                def kept(size, buffer=0):
                    r, s = socket.socket(type=2), socket.socket(type=2)
                    if buffer: r.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, buffer)
                    r.bind(('localhost', 0)); r.setblocking(False)
                    counts = set()
                    for _ in 'ab':
                        for _ in range(300 if size < 2000 else 30): s.sendto(bytes(size), r.getsockname())
                        time.sleep(.1)
                        count = 0
                        try:
                            while True: r.recv(1); count += 1
                        except BlockingIOError: counts.add(count)
                    return counts.pop() if len(counts) == 1 else counts
                print(*map(kept, (0, 197, 198, 645, 646, 1024, 1669, 1670, 3750, 7850, 16950, 65507)))
                print(*(kept(1024, buffer) for buffer in (1, 4096, 16384, 65536)), kept(60000, 1))
                """);

        lab().run("nodes: {p: {python: p.py}}")
                .assertSays(0, "p: 256 256 166 166 92 92 92 48 25 12 11 3", "p: 1 3 14 56 1");
    }

    @Test
    void onlyAReaderThatDoesNotWaitLosesDatagrams() throws IOException {
        new JavaLab(directory).program("Main", """
                DatagramSocket socket = new DatagramSocket(Integer.parseInt(args[0]));
                if (args.length > 2) socket.setReceiveBufferSize(16384);
                Thread.sleep(Integer.parseInt(args[1]));
                socket.setSoTimeout(5000);
                int count = 0;
                try { for (; ; count++) socket.receive(new DatagramPacket(new byte[9], 9)); }
                catch (SocketTimeoutException e) { System.out.println(count); }""");
        lab().write("s.py", """
                s = socket.socket(type=2)
                for port in [7001, 7002, 7003] * 500: s.sendto(bytes(1024), ('localhost', port))
                """);

        lab().run("""
                nodes:
                  waits: {java: Main.java 7001 0}
                  sleeps: {java: Main.java 7002 1000}
                  small: {java: Main.java 7003 1000 small}
                  s: {python: s.py}
                """)
                .assertSays(
                        0,
                        "waits: 500",
                        "sleeps: 92",
                        "small: 14",
                        "894 dropped",
                        "sleeps:7002 was full, and dropped 408 datagrams");
    }

    @Test
    void optionsThatAreNotSimulatedAreNamed() throws IOException {
        lab().write("p.py", """
                s = socket.socket()
                for option in socket.TCP_USER_TIMEOUT, socket.TCP_CORK, socket.TCP_NODELAY: s.setsockopt(6, option, 1)
                for option in socket.SO_RCVLOWAT, socket.SO_KEEPALIVE, socket.SO_REUSEADDR: s.setsockopt(1, option, 9)
                s.setsockopt(6, socket.TCP_KEEPIDLE, 0)
                s.setsockopt(1, socket.SO_LINGER, struct.pack('ii', 1, 0))
                s.setsockopt(1, socket.SO_LINGER, struct.pack('ii', 1, 5))
                """);
        new JavaLab(directory).program("Main", """
                Socket s = new Socket(); s.setTcpNoDelay(true); s.setKeepAlive(true); s.setSoLinger(true, 0);
                s.setSoLinger(true, 5); s.setOption(jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT, 3);""");

        Shell.Said said = lab().run("nodes: {p: {python: p.py}, j: {java: Main.java}}");

        said.assertSays(
                0,
                "p.py:3: the socket option TCP_CORK",
                "p.py:4: the socket option SO_RCVLOWAT",
                "p.py:7: the socket option SO_LINGER",
                "Main.java:2: the socket option SO_LINGER");
        assertThat(said.out())
                .doesNotContain("NODELAY", "KEEPALIVE", "REUSEADDR", "KEEPIDLE", "KEEPCOUNT", "USER_TIMEOUT");
    }

    @Test
    void aProgramReachesTheMembersOfAGcdOnLocalhost() throws IOException {
        lab().write("p.py", """
                s, gcd = socket.create_server(('localhost', 0)), socket.create_connection(('localhost', 23600))
                gcd.send(pickle.dumps(('JOIN', ((300, 1234567), s.getsockname()))))
                members = pickle.loads(gcd.recv(999))
                print(len(members), {host for host, _ in members.values()})
                for _, port in set(members.values()) - {s.getsockname()}:
                    socket.create_connection(('localhost', port)).send(pickle.dumps(('COORDINATOR', members)))
                input()
                """);

        lab().run("""
                stop: {at: 4s}
                nodes:
                  gcd: {run: gcd, params: {dialect: f19}}
                  q: {run: gcd-bully, count: 2, params: {dialect: f19}}
                  p: {python: p.py, start: {at: 3s}, watch: [{line: '127', leader: self}]}
                expect: [{finally: leader-agreed}]
                """).assertSays(0, "p: 3 {'127.0.0.1'}", "p leads");
    }

    @Test
    void aPresetAndAnEndCanBeOverridden() throws IOException {
        lab().write("short.yaml", "stop: {when: quiescent}\nnetwork: wan\nnodes: {p: {run: bully, count: 3}}");
        lab().write(
                        "long.yaml",
                        "stop: {at: 9s}\nnetwork: {preset: wan, loss: 30%}\nnodes: {p: {run: bully, count: 3}}");

        assertThat(digest("run short.yaml --set stop.at=9s --set network.loss=30%"))
                .isEqualTo(digest("run long.yaml"));
    }

    private String digest(String command) {
        return lab().dsim(command)
                .out()
                .lines()
                .filter(line -> line.contains("digest"))
                .findFirst()
                .orElseThrow();
    }
}
