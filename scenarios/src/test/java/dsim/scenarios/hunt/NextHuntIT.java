package dsim.scenarios.hunt;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The hunt that follows a failure leaves out the faults that the failure needs. */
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
}
