package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Program;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("proof")
class EpochClockIT {
    @Test
    void answersAnyRequestOrNone(@TempDir Path directory) throws IOException {
        try (Program server = Program.dsim(directory, "serve", "clock", "--dialect", "epoch", "--port", "0")) {
            int port = Integer.parseInt(server.port());
            for (String request : List.of("1.5", "Requesting time", "")) {
                long before = Instant.now().getEpochSecond();
                try (Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
                    client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
                    String answer = new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);

                    double seconds = Double.parseDouble(answer);
                    assertTrue(before - 1 <= seconds && seconds <= Instant.now().getEpochSecond() + 2, answer);
                }
            }
        }
    }
}
