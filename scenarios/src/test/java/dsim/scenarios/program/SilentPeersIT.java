package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A program learns that its peer has lost power only if it sends data or keep-alive probes.
class SilentPeersIT {

    private final PythonLab lab;

    SilentPeersIT(@TempDir Path directory) {
        lab = new PythonLab(directory);
    }

    @BeforeAll
    static void needsPython() {
        PythonLab.assumePython();
    }

    private Shell.Said run(String client, String fault) throws IOException {
        return run(client, fault, "at: 3h");
    }

    private Shell.Said run(String client, String fault, String stop) throws IOException {
        lab.write("server.py", """
                server = socket.create_server(('', 7000))
                peer = server.accept()
                server.accept()
                """);
        return lab.run("stop: {" + stop + "}\nnetwork: {latency: 10ms}\nfaults: [{at: 5s, " + fault + "}]\n"
                + "nodes: {s: {python: server.py, host: s}, c: {" + client + "}}");
    }

    private void writeClient(String action) throws IOException {
        lab.write("client.py", """
                def keep(*values):
                    peer.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
                    for option, value in zip((socket.TCP_KEEPIDLE, socket.TCP_KEEPINTVL, socket.TCP_KEEPCNT), values):
                        peer.setsockopt(socket.IPPROTO_TCP, option, value)
                start = time.monotonic()
                peer = socket.create_connection(('s', 7000))
                try:
                    ACTION
                    print('ends with', peer.recv(1))
                except OSError as e:
                    print('ends with', type(e).__name__, 'at', round(time.monotonic() - start), 's')
                """.replace("ACTION", action));
    }

    /// As on Linux, keep-alive gives up at the last answer + TCP_KEEPIDLE + TCP_KEEPCNT * TCP_KEEPINTVL.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            keep(2, 1, 3)                      | power-loss: s              | TimeoutError at 9 s
            keep(2, 1, 3)                      | for: 1500ms, power-loss: s | ConnectionResetError at 7 s
            keep(2, 1, 3)                      | partition: {of: all, into: 2} | TimeoutError at 9 s
            keep(2, 1, 3)                      | for: 9s, partition: {of: all, into: 2} | TimeoutError at 9 s
            keep()                             | power-loss: s              | TimeoutError at 7875 s
            keep()                             | for: 1s, power-loss: s     | ConnectionResetError at 7200 s
            time.sleep(4.975); peer.send(b"x") | for: 2s, power-loss: s     | ConnectionResetError at 8 s
            peer.sendall(bytes(9_000_000))     | for: 2s, power-loss: s     | ConnectionResetError at 8 s
            """)
    @Tag("proof")
    void theConnectionEnds(String action, String fault, String end) throws IOException {
        writeClient(action);

        run("python: client.py", fault).assertSays(0, "ends with " + end);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pass          | 5 | for: 1s, power-loss: s
            keep(2, 1, 3) | 5 | for: 60s, pause: s
            keep(2, 1, 3) | 5 | for: 2500ms, partition: {of: all, into: 2}
            keep(2, 1, 3) | 4 | power-loss: s
            """)
    void theReaderKeepsWaiting(String action, int edition, String fault) throws IOException {
        writeClient(action);

        Shell.Said said = run("python: client.py, edition: " + edition, fault);

        said.assertSays(0);
        assertThat(said.out()).doesNotContain("c: ends with");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for: 1s, pause: s",
                "for: 1s, partition: {of: all, into: 2}",
                "partition: {of: all, into: 2}}, {at: 6s, heal: all"
            })
    void aShortFaultDoesNotMakeTheRunWaitForAProbe(String fault) throws IOException {
        writeClient("keep()");

        run("python: client.py", "may-be-idle: true, " + fault, "when: quiescent")
                .assertSays(0, "6.000 s of virtual time");
    }

    @Test
    void aPowerLossElsewhereDoesNotMakeTheRunWaitForAProbe() throws IOException {
        writeClient("keep()");

        run("python: client.py}, other: {python: server.py, host: other", "power-loss: other", "when: quiescent")
                .assertSays(0, " 5.000 s of virtual time");
    }

    @Test
    void keepAliveNoticesAPowerLossDuringTheHandshake() throws IOException {
        writeClient("keep(2, 1, 3)");

        run("python: client.py, start: {at: 4985ms}", "power-loss: s").assertSays(0, "ends with TimeoutError at 5 s");
    }

    @Tag("proof")
    @Test
    void javaHasKeepAliveToo() throws IOException {
        new JavaLab(lab.directory()).program("Main", """
                Socket peer = new Socket();
                peer.setKeepAlive(true);
                peer.setOption(jdk.net.ExtendedSocketOptions.TCP_KEEPIDLE, 2);
                peer.connect(new InetSocketAddress("s", 7000));
                peer.setOption(jdk.net.ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
                peer.setOption(jdk.net.ExtendedSocketOptions.TCP_KEEPCOUNT, 3);
                long start = System.nanoTime();
                try { peer.getInputStream().read(); } catch (SocketException e) {
                    System.out.println(e.getMessage() + " at " + Math.round((System.nanoTime() - start) / 1e9) + " s");
                }""");

        run("java: Main.java", "power-loss: s").assertSays(0, "timed out at 9 s");
    }
}
