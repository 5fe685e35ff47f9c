package dsim.scenarios.hunt;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The hunt that follows a failure leaves out the faults that the failure needs.
@Tag("proof")
class NextHuntIT {

    @Test
    void leavesOutEveryKindThatLosesMessages(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("server.py"), """
                import socket
                s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
                s.bind(("", 7100))
                while True:
                    s.sendto(*s.recvfrom(99))
                """);
        Files.writeString(directory.resolve("client.py"), """
                import socket, time
                s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
                while True:
                    time.sleep(0.1)
                    s.sendto(b"ping", ("server", 7100))
                    s.recv(99)
                    print("answered")
                """);
        Files.writeString(directory.resolve("s.yaml"), """
                stop: {at: 4s}
                nodes: {server: {python: server.py}, client: {python: client.py}}
                chaos: {kinds: [partition, loss, slow], faults: 1, for: 500ms}
                expect: [{eventually: {prints: answered}, within: 1500ms, after: calm}]
                """);

        new PythonLab(directory)
                .dsim("hunt s.yaml --no-variations")
                .assertSays(1, "needs a lost message", "chaos.kinds=[slow]");
    }

    @Test
    void ofProgramsWithoutChecksStatesNoRateAndWritesNoRecord(@TempDir Path directory) throws IOException {
        PythonLab lab = new PythonLab(directory);
        Files.writeString(directory.resolve("s.yaml"), "stop: {at: 1s}\nnodes: {p: {python: a.py}}");

        Files.writeString(directory.resolve("a.py"), "pass");
        lab.dsim("hunt s.yaml --seeds 1..2").assertSays(0, "no check under 'expect'");

        Files.writeString(directory.resolve("a.py"), "1 / 0");
        lab.dsim("hunt s.yaml --seeds 1 --html bug.html").assertSays(1);
        lab.dsim("replay bug.html").assertSays(2, "contains no record", "your own programs");
        lab.dsim("replay hunt-s-1.html").assertSays(2, "contains no record", "your own programs");
    }
}
