package dsim.scenarios.program.python;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.scenarios.program.IgnoredSettings;
import dsim.scenarios.program.ProgramLab;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A setting of a program is simulated, or else named when the run fails.
class SettingsIT {

    private final ProgramLab lab;

    SettingsIT(@TempDir Path directory) {
        lab = new ProgramLab(directory);
    }

    /// According to tcp(7), the option limits how long data stays unacknowledged, and overrides the count of keep-alive
    /// probes.
    @ParameterizedTest
    @CsvSource({"send, 'partition: {blocks: [s, c]}', 7", "send, 'power-loss: s', 7", "probe, 'power-loss: s', 5"})
    void userTimeoutEndsASilentConnection(String action, String fault, double seconds) throws IOException {
        ProgramLab.Ran ran = lab.with("p.py", """
                import sys, time
                from socket import *
                if not sys.argv[1:]:
                    connection = create_server(("", 7000)).accept()
                    time.sleep(99)
                peer = socket()
                peer.setsockopt(IPPROTO_TCP, TCP_USER_TIMEOUT, 4000)
                peer.setsockopt(SOL_SOCKET, SO_KEEPALIVE, sys.argv[1] == "probe")
                peer.setsockopt(IPPROTO_TCP, TCP_KEEPIDLE, 2)
                peer.setsockopt(IPPROTO_TCP, TCP_KEEPINTVL, 1)
                peer.connect(("s", 7000))
                time.sleep(2)
                if sys.argv[1] == "send":
                    peer.send(b"hello")
                peer.recv(1)
                """)
                .run("nodes: {s: {python: p.py}, c: {python: p.py %s, start: {at: 1s}}}\nfaults: [{at: 2s, %s}]"
                        .formatted(action, fault));

        assertThat(ran.lines()).singleElement().asString().startsWith("TimeoutError");
        assertThat(ran.seconds().getFirst()).isCloseTo(seconds, within(0.3));
    }

    /// On Linux, a send with a user timeout of 0.5 s fails after about 0.8 s if the peer does not read.
    @ParameterizedTest
    @CsvSource({"7, 5, TimeoutError, 1.8", "7, 0.3, sent, 1.3", "6, 5, sent, 6"})
    void userTimeoutEndsAConnectionWhosePeerDoesNotRead(int edition, String nap, String line, double seconds)
            throws IOException {
        ProgramLab.Ran ran = lab.with("p.py", """
                import sys, time
                from socket import *
                if sys.argv[1:]:
                    peer, _ = create_server(("", 7000)).accept()
                    time.sleep(float(sys.argv[1]))
                    try:
                        while peer.recv(1 << 20): pass
                    except ConnectionResetError: pass
                else:
                    peer = create_connection(("s", 7000))
                    peer.setsockopt(IPPROTO_TCP, TCP_USER_TIMEOUT, 500)
                    peer.setsockopt(SOL_SOCKET, SO_SNDBUF, 10_000)
                    peer.sendall(bytes(500_000))
                    print("sent")
                """)
                .run("nodes: {s: {python: p.py %s}, c: {python: p.py, edition: %d, start: {at: 1s}}}"
                        .formatted(nap, edition));

        assertThat(ran.lines()).singleElement().asString().startsWith(line);
        assertThat(ran.seconds().getFirst()).isCloseTo(seconds, within(0.2));
    }

    /// On Linux, the third small write fails.
    @Test
    void smallWritesDoNotRestartTheUserTimeout() throws IOException {
        ProgramLab.Ran ran =
                lab.with("p.py", """
                import sys, time
                from socket import *
                peer = socket()
                if sys.argv[1:]:
                    peer.setsockopt(SOL_SOCKET, SO_RCVBUF, 4096)
                    peer.bind(("", 7000))
                    peer.listen()
                    connection = peer.accept()
                    time.sleep(99)
                peer.setsockopt(IPPROTO_TCP, TCP_USER_TIMEOUT, 2000)
                peer.connect(("s", 7000))
                peer.sendall(bytes(8200))
                while True:
                    time.sleep(1)
                    peer.send(b"heartbeat")
                """).run("nodes: {s: {python: p.py listen}, c: {python: p.py, start: {at: 1s}}}");

        assertThat(ran.lines()).singleElement().asString().startsWith("TimeoutError");
        assertThat(ran.seconds().getFirst()).isCloseTo(4, within(0.2));
    }

    /// With these options, grpcio 1.71 ends the call after 3.6 s if its peer falls silent.
    @ParameterizedTest
    @CsvSource({"'pause: s', UNAVAILABLE, 4.5", "'pause: c', ended, 4.5", "'for: 2s, pause: s', ended, 21"})
    void grpcKeepAliveNoticesAFrozenPeer(String fault, String line, double seconds) throws IOException {
        ProgramLab.Ran ran = lab.with("p.py", """
                import grpc, sys, time
                from concurrent.futures import ThreadPoolExecutor
                options = [("grpc.keepalive_time_ms", 2000), ("grpc.http2.ping_timeout_ms", 1500)]
                def work(request, context):
                    context.add_callback(lambda: print("ended"))
                    time.sleep(20)
                    return b""
                if sys.argv[1:]:
                    print(grpc.insecure_channel("s:7000", options).unary_unary("/S/Work").future(b"").code().name)
                else:
                    service = grpc.method_handlers_generic_handler("S", {"Work": grpc.unary_unary_rpc_method_handler(work)})
                    server = grpc.server(ThreadPoolExecutor(), [service], options=options)
                    server.add_insecure_port("[::]:7000")
                    server.start()
                    server.wait_for_termination()
                """)
                .run("nodes: {s: {python: p.py}, c: {python: p.py c, start: {at: 1s}}}\nfaults: [{at: 2s, " + fault
                        + "}]");

        assertThat(ran.lines()).startsWith(line);
        assertThat(ran.seconds().getFirst()).isCloseTo(seconds, within(0.1));
    }

    @Test
    void nativePackageIsRefusedOnlyIfTheProgramNeedsIt() throws IOException {
        String attempt = "try:\n  import uvloop\nexcept ImportError:\n  ";
        String nodes = "nodes: {a: {python: A=1 -u -B p.py}}";
        lab.with("uvloop.py", "");

        assertThat(lab.with("p.py", attempt + "print('without')").run(nodes).lines())
                .containsExactly("without");
        assertThat(lab.with("p.py", attempt + "raise KeyError").run(nodes).lines())
                .containsExactly("KeyError");
        assertThat(lab.with("p.py", attempt + "import time; time.sleep(1); print('served'); raise SystemExit(0)")
                        .run(nodes)
                        .lines())
                .containsExactly("served");
        for (String reaction : List.of("raise", "raise ImportError('install it')", "raise SystemExit(1)")) {
            assertThatThrownBy(() -> lab.with("p.py", attempt + reaction).run(nodes))
                    .isInstanceOf(ProgramException.class)
                    .hasMessageContaining("p.py:2: import uvloop");
        }
    }

    @ParameterizedTest
    @CsvSource({"zmq, 1", "uvloop, 0"})
    void refusedPackageIsNamedOnlyIfItCouldHavePreventedTheFailure(String name, int named) throws IOException {
        lab.with(name + ".py", "").with("p.py", "try: import " + name + "\nexcept ImportError: pass\n1 / 0");

        assertThat(lab.run("nodes: {a: {python: p.py}}").result().hints().ignored())
                .hasSize(named);
    }

    @Test
    void ignoredSettingsAreNamedOnlyIfTheRunFails() throws IOException {
        String program = """
                import grpc, socket
                socket.socket().setsockopt(socket.SOL_SOCKET, socket.SO_RCVLOWAT, 8)
                grpc.insecure_channel("a:1", [("grpc.max_connection_age_ms", 1), ("grpc.keepalive_time_ms", 1)])
                """;
        String nodes = "nodes: {a: {python: p.py}}";

        assertThat(lab.with("p.py", program).run(nodes).result().sections())
                .extracting(Section::key)
                .doesNotContain("notSimulated");
        assertThat(lab.with("p.py", program + "1 / 0").run(nodes).result().sections())
                .containsAll(IgnoredSettings.sections(
                        ImmutableList.of("the socket option SO_RCVLOWAT", "the option grpc.max_connection_age_ms")));
    }

    @Test
    void shelfSurvivesAPowerLossOrGetsAWarning() throws IOException {
        ProgramLab.Ran ran =
                lab.with("p.py", """
                import dbm, shelve, time
                with shelve.open("state") as state:
                    print(state.get("vote"))
                    state["vote"] = "p2"
                print(dbm.whichdb("state"))
                time.sleep(99)
                """).run("nodes: {a: {python: p.py}}\nfaults: [{at: 290ms, for: 1s, power-loss: a}]");

        if (ran.lines().contains("dbm.sqlite3")) {
            assertThat(ran.lines()).contains("p2");
        } else {
            assertThat(ran.result().warnings()).anyMatch(warning -> warning.contains("dbm.dumb"));
        }
    }

    @ParameterizedTest
    @CsvSource({"pass, false", "import threading; threading.Thread().start(), true"})
    void shortAnswerNamesSwitchesOnlyIfThereAreThreads(String program, boolean namesThem) throws IOException {
        List<Section> sections = lab.with("p.py", program)
                .run("nodes: {a: {python: p.py}}")
                .result()
                .sections();

        assertThat(sections).extracting(Section::key).contains("notVaried");
        assertThat(Answer.in(sections).evidence().stream()
                        .anyMatch(each -> each.key().equals("notVaried")))
                .isEqualTo(namesThem);
    }
}
