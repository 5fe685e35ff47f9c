package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stored runs in which actors meet programs still replay.
class ActorsBesideProgramsIT {

    /// Release 0.10.0 has computed this digest.
    private static final String DIGEST = "2c1c1aa7e27367bad634e87a2c535f7f";

    @Test
    void aRefusedConnectionAndAHalfCloseKeepTheirEvents(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("half.py", """
                s = socket.create_connection(('localhost', 5301))
                s.shutdown(socket.SHUT_WR)
                print(s.recv(9))
                """);
        lab.write("s.yaml", """
                stop: {at: 5s}
                nodes:
                  c: {run: uppercase-client, params: {server: p, transport: tcp}}
                  p: {python: half.py, start: {at: 4s}}
                  seed: {run: gossip-lab-seed, port: 5301}
                """);

        assertThat(lab.dsim("run s.yaml --json").out()).contains(DIGEST);
    }
}
