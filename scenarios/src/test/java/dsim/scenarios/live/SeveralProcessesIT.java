package dsim.scenarios.live;

import static dsim.scenarios.testkit.Addresses.only;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A group of real processes survives the death and the return of its leader and of a follower.
@Tag("proof")
class SeveralProcessesIT {

    @TempDir
    private Path directory;

    private final Map<String, Program> processes = new HashMap<>();

    @AfterEach
    void killAll() {
        processes.values().forEach(Program::kill);
    }

    private Program start(String nodes, String scenario) throws IOException {
        processes.put(nodes, Program.dsim(directory, only(nodes, scenario)));
        return processes.get(nodes);
    }

    private void kill(String nodes) throws InterruptedException {
        Program process = processes.remove(nodes);
        process.kill();
        process.exitCode();
    }

    @ParameterizedTest
    @SampleOf(
            csv = @CsvSource({
                "bully-leader-crash --nodes 3 --probe-every 100ms --answer-within 500ms --coordinator-within 1s, p2, learns that %s leads",
                "ring-leader-crash --nodes 3 --probe-every 100ms --answer-within 200ms --coordinator-within 1s, p2, learns that %s leads",
                "gcd-leader-crash --nodes 3, 'p2,g', follows %s"
            }))
    void electTheHighestRunningNode(String scenario, String lasting, String leads) throws Exception {
        Addresses.write(directory, ("p1,p3," + lasting).split(",", -1));
        try (Running middle = Shell.in(directory).start(only(lasting, scenario + " --record p2.rec"))) {
            middle.port();
            Program follower = start("p1", scenario);
            follower.prints(leads.formatted("p2"));
            start("p3", scenario);
            follower.prints(leads.formatted("p3"));
            middle.prints(leads.formatted("p3"));

            kill("p3");
            follower.prints(leads.formatted("p2"));
            start("p3", scenario);
            follower.prints(leads.formatted("p3"));
            kill("p1");
            start("p1", scenario).prints(leads.formatted("p3"));

            middle.stop().assertSays(ExitCode.OK);
        }
        Shell.in(directory).run("replay", "p2.rec").assertSays(ExitCode.OK, leads.formatted("p3"));
    }

    @Test
    void warnAClientThatHasStartedBeforeItsServer() throws IOException {
        Addresses.write(directory, "server");
        try (Running client = Shell.in(directory).start(only("client1", "uppercase-two-clients"))) {
            client.prints("so far, client1 called server").stop().assertSays(ExitCode.UNREACHABLE);
        }
    }

    /// The node `c` never times out, so it only votes. With it, any other node has a majority.
    @Test
    void keepTheLogOfRaft() throws Exception {
        Files.writeString(directory.resolve("raft.yaml"), """
            stop: {at: 5min}
            nodes:
              n: {run: raft, count: 2, params: {election-timeout: 1s..1500ms}}
              c: {run: raft, params: {election-timeout: 5min..6min}}
            workload: [{at: 0s, every: 500ms, until: 5min, do: append, node: c, command: x}]
            """);
        Addresses.write(directory, "n1", "n2", "c");
        try (Running voter = Shell.in(directory).start(only("c", "raft.yaml --as-planned"))) {
            start("n1", "raft.yaml");
            voter.prints("n1 leads term", "c commits entry 1: x");
            start("n2", "raft.yaml").prints("n2 commits entry 1: x");

            kill("n1");
            voter.prints("n2 leads term");
            start("n1", "raft.yaml").prints("n1 commits entry 1: x");
            kill("n1");
            start("n1", "raft.yaml").prints("n2 leads term");

            voter.stop().assertSays(ExitCode.OK);
        }
    }
}
