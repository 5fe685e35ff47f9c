package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The verdicts of storms on programs, whose promises dsim cannot know.
@Tag("proof")
class StormOfProgramsIT {

    private static final String COUNTER = """
        udp = socket.socket(type=socket.SOCK_DGRAM)
        udp.bind(('', 7000))
        for ticket in range(999):
            udp.recv(9)
            print('ticket', ticket)
        """;
    private static final String CLIENT = """
        def ask():
            while True:
                time.sleep(0.5)
                socket.socket(type=socket.SOCK_DGRAM).sendto(b'TAKE', ('localhost', 7000))
        threading.Thread(target=ask).start()
        """;
    private static final String SCENARIO = """
        stop: {at: 6s}
        expect: [{always: unique}]
        nodes:
          counter: {python: counter.py, watch: [{line: 'ticket (.+)', unique: $1}]}
        """;

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    void namesTheCrashThatAFailureNeedsAndPassesWithoutCrashes() throws IOException, BrokenRecordException {
        lab.write("counter.py", COUNTER);
        lab.write("client.py", CLIENT);
        lab.write("s.yaml", SCENARIO + "  client: {python: client.py}");

        Shell.Said said = lab.dsim("hunt s.yaml --storm --faults crash,pause,loss --no-variations --json");

        said.assertSays(1, "hunt s.yaml --storm --no-variations --json --faults pause,loss");
        assertEquals(List.of("crash"), JsonReader.object(said.out()).get("needs"));
        lab.dsim("hunt s.yaml --storm --faults pause,loss --seeds 1..3").assertSays(0);
    }

    @ParameterizedTest
    @CsvSource({"'pause,cut', 5", "pause, 0"})
    void isVacuousIfItShouldSeparateTheThreadsOfOneProcess(String kinds, int exitCode) throws IOException {
        lab.write("counter.py", CLIENT + COUNTER);
        lab.write("idle.py", "time.sleep(99)");
        lab.write("s.yaml", SCENARIO + "  idle: {python: idle.py}");

        lab.dsim("hunt s.yaml --storm --seeds 1..2 --faults " + kinds).assertSays(exitCode);
    }

    /// Only the second start of a prints the line. The plan restarts a at 5 s.
    @ParameterizedTest
    @CsvSource({"1s, recovered, 0", "8s, recovered, 0", "8s, confused, 1"})
    void demandsALineOnlyAfterThePlannedRestart(String randomCrashAt, String line, int exitCode) throws IOException {
        lab.write(
                "a.py",
                "print('" + line + "' if os.path.exists('f') else 'new'); open('f', 'w').close(); time.sleep(99)");
        lab.write("idle.py", "time.sleep(99)");

        lab.run("nodes: {a: {python: a.py}, b: {python: idle.py}}\n"
                        + "faults: [{at: 4s, for: 1s, crash: a}, {at: " + randomCrashAt
                        + ", for: 1s, crash: b, random: true}]\n"
                        + "expect: [{eventually: {prints: recovered}, within: 1s, after: restart}]")
                .assertSays(exitCode);
    }
}
