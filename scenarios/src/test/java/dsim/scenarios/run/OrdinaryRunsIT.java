package dsim.scenarios.run;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Ordinary correct scenarios exit with 0, while their closest relatives without evidence do not.
class OrdinaryRunsIT {

    @TempDir
    private Path directory;

    private Shell.Said dsim(String command, String scenario) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), "{stop: {at: 30s}, " + scenario + "}");
        return new PythonLab(directory).dsim(command + " s.yaml --details");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully         | {finally: leader-agreed}, {always: at-most-one-leader}, {always: lower-never-leads}
        ring          | {eventually: leader-agreed}, {always: at-most-one-leader}
        chang-roberts | {finally: leader-agreed}
        raft          | {finally: has-leader}, {always: one-leader-per-term}
        chord         | {finally: one-ring}, {finally: successors-right}
        """)
    void passesTwoNodesWithoutFaults(String algorithm, String checks) throws IOException {
        dsim("run", "nodes: {p: {run: " + algorithm + ", count: 2}}, expect: [" + checks + "]")
                .assertSays(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2 | 1s    | {at: 5s, crash: p2}                       | 0 | has taken over
        2 | never | {at: 5s, crash: p2}                       | 1 | does not lead
        2 | 1s    | {at: 5s, crash: p1}                       | 5 | is alone. Add a node
        4 | never | {at: 3s, crash: p1}, {at: 25s, crash: p4} | 1 | does not lead
        4 | 1min  | {at: 3s, crash: p1}, {at: 25s, crash: p4} | 5 | Run until at least 33 s
        4 | 1s    | {at: 3s, crash: p1}, {at: 23s, crash: p4} | 0 | 2 live nodes
        """)
    void judgesAFailover(int nodes, String probes, String faults, int exitCode, String reason) throws IOException {
        dsim(
                        "run",
                        "nodes: {p: {run: bully, count: " + nodes + ", params: {probe-every: " + probes
                                + "}}}, faults: [" + faults
                                + "], expect: [{eventually: leader-agreed, within: 8s, after: crash}]")
                .assertSays(exitCode, reason);
    }

    @ParameterizedTest
    @CsvSource({"1s, 0", "9s, 1"})
    void needsAQuoteAfterTheRestart(String cut, int exitCode) throws IOException {
        dsim(
                        "run",
                        "nodes: {feed: {run: pricefeed}, d: {run: arbitrage, params: {feed: feed}}},"
                                + " faults: [{at: 9s, for: 1s, crash: feed}, {at: 9s, for: " + cut
                                + ", may-be-idle: true, cut: {from: feed, to: d}}],"
                                + " expect: [{eventually: feed-heard, within: 5s, after: restart}]")
                .assertSays(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"{at: 1s, do: get, node: n, key: a} | 0", "'' | 5"})
    void excusesALiveCheckOnlyIfItsWorkloadWasIgnored(String workload, int exitCode) throws IOException {
        dsim(
                        "live run --as-planned=false --for 900ms",
                        "nodes: {n: {run: raft, params: {election-timeout: 1ms..2ms}}}, workload: [" + workload
                                + "], expect: [{linearizable: map}]")
                .assertSays(exitCode, "'linearizable map' was not tested");
    }

    @Test
    void doesNotExcuseALiveRunThatEndsBeforeItsNodesStart() throws IOException {
        dsim(
                        "live run --as-planned=false --for 50ms",
                        "nodes: {n: {run: raft, count: 2, start: {at: 25s}}},"
                                + " workload: [{at: 29s, do: get, node: n1, key: a}], expect: [{linearizable: map}]")
                .assertSays(5);
    }

    @Test
    void succeedsIfAFileHasNoArbitrage() throws IOException {
        Files.writeString(directory.resolve("quotes.csv"), "pair,price\nEURUSD,1.1\nGBPUSD,1.25\n");

        Shell.in(directory).run("live", "arbitrage", "--offline", "quotes.csv").assertSays(0, "not tested");
    }

    @Test
    void saysThatTheMeansIncludeTheRunsThatAreLeftOut() throws IOException {
        dsim(
                        "sweep --seeds 1..20 --brief",
                        "nodes: {p: {run: bully, count: 4}}, chaos: {kinds: [cut], faults: 1, for: 1s}")
                .assertSays(0, "left out", "include all 20 runs");
    }

    @Test
    void keepsTheAdviceOfAnExcusedLiveCheck() throws IOException {
        dsim(
                        "live run --as-planned=false --for 50ms --brief",
                        "nodes: {p: {run: bully}}, faults: [{at: 1s, pause: p}], expect: [{finally: leader-agreed}]")
                .assertSays(0, "'dsim run'", "Add a node");
    }
}
