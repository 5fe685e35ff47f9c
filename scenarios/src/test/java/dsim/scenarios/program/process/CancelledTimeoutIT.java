package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// A timeout for which a program no longer waits is not pending, so it cannot excuse an open deadline.
class CancelledTimeoutIT {

    /// The follower waits for the announcement with a first timeout, and for a later message with a second timeout.
    @ParameterizedTest
    @CsvSource({"2, None, fail", "9, None, fail", "9, 8, vacuous", "9, 10, vacuous"})
    void doesNotChangeTheVerdict(String first, String second, String verdict, @TempDir Path directory)
            throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("follower.py", """
                port = socket.socket(type=socket.SOCK_DGRAM)
                port.bind(("", 7000))
                for timeout in (%s, %s):
                    port.settimeout(timeout)
                    print(port.recv(99).decode())
                """.replace("%s, %s", first + ", " + second));
        lab.write("leader.py", """
                time.sleep(1)
                print("leader b")
                socket.socket(type=socket.SOCK_DGRAM).sendto(b"leader b", ("localhost", 7000))
                time.sleep(99)
                """);
        lab.write("s.yaml", """
                stop: {at: 3s}
                nodes:
                  a: {python: follower.py, watch: [{line: 'leader (.)', leader: $1}]}
                  b: {python: leader.py, watch: [{line: 'leader (.)', leader: $1}]}
                faults: [{at: 2s, crash: b}]
                expect: [{eventually: leader-agreed, after: crash, within: 60s}]
                """);

        String report = lab.dsim("run s.yaml --json").out();

        assertEquals(
                verdict, JsonMapper.shared().readTree(report).path("verdict").asString(), report);
    }
}
