package dsim.scenarios.program.python;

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

/// Programs that fill the buffers of TCP.
class PythonBuffersIT {

    private static final String PAIR = "nodes: {a: {python: a.py}, b: {python: b.py}}\n";
    private static final String ACCEPT = "c = socket.create_server(('', 5000)).accept()[0]\n";
    private static final String CONNECT = "c = socket.create_connection(('a', 5000))\n";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    /// The numbers of bytes are those of Linux on loopback.
    @ParameterizedTest
    @CsvSource({"0, 0, 4291584", "65536, 0, 271360", "65536, 65536, 269826", "1048576, 1048576, 4191336"})
    @Tag("proof")
    void sendAsMuchAsOnLinuxAndGoOnWhenThePeerReads(int sendOption, int receiveOption, int linux) throws IOException {
        lab.write("a.py", """
            s = socket.socket()
            if %d: s.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, %1$d)
            s.bind(('', 5000)); s.listen(); c = s.accept()[0]; time.sleep(5)
            print('read', c.makefile('rb').read()[-2:])
            """.formatted(receiveOption));
        lab.write("b.py", CONNECT + """
            import select
            if %d: c.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, %1$d)
            c.setblocking(False); sent = 0
            while select.select([], [c], [], 1)[1]: sent += c.send(bytes(100_000))
            try: c.send(b'x')
            except BlockingIOError: print('full', 0.85 < sent / %d < 1.05)
            select.select([], [c], []); print('goes on at', round(time.process_time()), c.send(b'x'))
            """.formatted(sendOption, linux));

        lab.run(PAIR).assertSays(0, "b: full True", "b: goes on at 5 1", "a: read b'\\x00x'");
    }

    @Test
    @Tag("proof")
    void deadlockIfBothSendBeforeTheyRead() throws IOException {
        lab.write("a.py", ACCEPT + "c.sendall(bytes(64_000_000)); c.recv(1)");
        lab.write("b.py", CONNECT + "\nc.sendall(bytes(64_000_000)); c.recv(1)");
        lab.write("s.yaml", "stop: {at: 20s}\n" + PAIR);

        lab.dsim("run s.yaml --brief")
                .assertSays(
                        0,
                        "a: still waits at a.py:3 and cannot send to b",
                        "b: still waits at b.py:4 and cannot send to a",
                        "a deadlock unless one side reads");
    }

    @Tag("proof")
    @Test
    void getAResetWhileTheyWaitIfThePeerIsKilled() throws IOException {
        lab.write("a.py", ACCEPT + "c.sendall(bytes(9_000_000))");
        lab.write("b.py", CONNECT + "c.sendall(bytes(9_000_000))");

        lab.run(PAIR + "faults: [{at: 1s, crash: a}]").assertSays(1, "b raised ConnectionResetError");
    }

    @Test
    void receiveExactlyWhatACallWithATimeLimitHasTaken() throws IOException {
        lab.write("a.py", ACCEPT + "time.sleep(5); print('got', len(c.makefile('rb').read()))");
        lab.write("b.py", CONNECT + """
            c.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 4096); c.settimeout(1)
            print('took', c.send(bytes(99_000)))
            try: c.sendall(bytes(999_000))
            except socket.timeout: print('timeout at', round(time.process_time(), 1))
            """);

        lab.run(PAIR).assertSays(0, "b: took 8192", "b: timeout at 1.0", "a: got 13");
    }

    @Test
    void getAWriteOf64KibInOnePieceAndALargerOneAsItArrives() throws IOException {
        lab.write("a.py", ACCEPT + """
            print('first', len(c.recv(1 << 20))); c.send(b'ok')
            print('then', len(c.recv(1 << 20)) < 9000, len(c.recv(90_000, socket.MSG_WAITALL)))
            time.sleep(9)
            """);
        lab.write("b.py", CONNECT + "c.sendall(bytes(65536)); c.recv(2); c.sendall(bytes(100_000)); time.sleep(9)");

        lab.run(
                        "nodes: {a: {python: a.py, reads: whole}, b: {python: b.py}}\nnetwork: {latency: 10ms, bandwidth: 1Mbit/s}")
                .assertSays(0, "a: first 65536", "a: then True 90000", "3 sent (165,538 bytes), 3 delivered");
    }

    @Test
    void passAWriteThroughSmallBuffersIntactAndAsOneMessage() throws IOException {
        String small = """
            data = random.Random(1).getrandbits(8 * 300_000).to_bytes(300_000, 'big')
            for option in socket.SO_SNDBUF, socket.SO_RCVBUF: c.setsockopt(socket.SOL_SOCKET, option, 1)
            """;
        lab.write("a.py", ACCEPT + small + "print('intact', c.recv(len(data), socket.MSG_WAITALL) == data)");
        lab.write("b.py", CONNECT + small + "print('took', c.send(data))");

        lab.run("stop: {at: 300s}\nnetwork: {latency: 5ms..20ms, order: any, loss: 5%}\n" + PAIR)
                .assertSays(
                        0, "a: intact True", "b: took 300000", "1 sent (300,000 bytes), 1 delivered", "retransmitted");
    }

    @Test
    void areWokenByASignalThroughASocketPair() throws IOException {
        lab.write("a.py", """
            import signal
            near, far = socket.socketpair(); near.setblocking(False); signal.set_wakeup_fd(near.fileno())
            signal.signal(signal.SIGALRM, lambda *_: None); signal.alarm(1)
            print('signal', far.recv(9)[0], 'then', near.send(bytes(999_000)))
            """);

        lab.run("nodes: {a: {python: a.py}}").assertSays(0, "a: signal 14 then 212992");
    }

    @Tag("proof")
    @Test
    void neverWaitInARecordOfAnEarlierRelease() {
        Shell.in(Path.of("src/test/resources/releases/0.3.0/files").toAbsolutePath())
                .run("replay", "exchange", "--run-programs")
                .assertSays(0, "identical: ");
    }
}
