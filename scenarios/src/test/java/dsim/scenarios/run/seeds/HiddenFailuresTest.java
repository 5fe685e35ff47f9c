package dsim.scenarios.run.seeds;

import dsim.scenarios.testkit.PythonLab;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Many passing runs do not outweigh one vacuous run that may hide a failure.
class HiddenFailuresTest {

    private final PythonLab lab;

    HiddenFailuresTest(@TempDir Path directory) throws IOException {
        lab = new PythonLab(directory);
    }

    /// With the bug, the random faults of seed 46 leave p2 without a leader for ever.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        no-repeat | at: 21s, for: 10ms, pause: p1        | 1
        none      | at: 21s, for: 10ms, pause: p1        | 0
        no-repeat | at: 21s, crash: p1                   | 5
        none      | at: 21s, crash: p1                   | 0
        none      | at: 15s, partition: {of: p, into: 2} | 0
            no-repeat | at: 1s, for: 30s, partition: {of: p, into: 2}}, {at: 4s, heal: all | 1
            none      | at: 1s, for: 30s, partition: {of: p, into: 2}}, {at: 4s, heal: all | 0
        """)
    @Tag("proof")
    void aPlannedFaultHidesNoMissingRecovery(String bug, String planned, int exitCode) throws IOException {
        lab.write("s.yaml", """
            stop: {at: 40s}
            network: {latency: 5ms..20ms}
            nodes: {p: {run: bully, count: 5, params: {bug: %s}}}
            chaos: {kinds: [crash, pause, cut, loss], faults: 1..6, for: 100ms..5s, to: 20s}
            faults: [{%s}]
            expect: [{eventually: leader-agreed, within: 15s}]
            """.formatted(bug, planned));

        lab.dsim("sweep s.yaml --seeds 31..50").assertSays(exitCode);
        lab.dsim("sweep s.yaml --seeds 31..50").assertSays(exitCode); // from the journal
    }

    /// The highest id leads, and no rule tells the ids. A stubborn follower never accepts a lower leader, and follows a
    /// dead one with seed 270, which the plan alone proves. The other storms stop leaders in the instant of their
    /// election, or while a follower lags behind.
    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
        3 | stubborn | sweep s.yaml --seeds 269..270                | 1
        3 | stubborn | hunt s.yaml --seeds 269..270 --no-variations | 1
        3 | stubborn | run s.yaml --seed 270                        | 5
        3 | correct  | run s.yaml --seed 113                        | 5
        3 | correct  | run s.yaml --seed 381                        | 5
        4 | correct  | run s.yaml --seed 55                         | 0
        4 | correct  | run s.yaml --seed 199                        | 5
        """))
    @Tag("proof")
    void aGuessedIdNeitherHidesNorInventsAFailure(int count, String kind, String command, int exitCode)
            throws IOException {
        PythonLab.assumePython();
        lab.write("node.py", """
            import socket, sys, time
            number = int(sys.argv[1])
            me = 10 * number
            own = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
            own.bind(("", 5000 + number))
            heard: dict[int, float] = {}
            leader = 0
            while True:
                for other in range(1, 5):
                    if other != number:
                        own.sendto(str(me).encode(), ("localhost", 5000 + other))
                end = time.monotonic() + 0.5
                while (left := end - time.monotonic()) > 0.001:
                    own.settimeout(left)
                    try:
                        heard[int(own.recv(99))] = time.monotonic()
                    except OSError:
                        pass
                best = max([me] + [peer for peer, at in heard.items() if time.monotonic() - at < 1.6])
                if best != leader and not (sys.argv[2] == "stubborn" and me < best < leader):
                    leader = best
                    print("I lead" if best == me else f"Leader is {best}")
            """);
        lab.write("s.yaml", """
            stop: {at: 24s}
            nodes:
              p:
                python: "node.py {n} %s"
                count: %d
                watch: [{line: I lead, leader: self}, {line: 'Leader is (.+)', leader: $1}]
            faults: [{at: 6s, crash: leader}]
            chaos: {storm: true}
            expect: [{finally: leader-agreed}]
            """.formatted(kind, count));

        lab.dsim(command).assertSays(exitCode);
    }
}
