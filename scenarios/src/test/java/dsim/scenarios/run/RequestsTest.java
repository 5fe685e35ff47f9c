package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.base.Strings;
import dsim.check.ClientRequest;
import dsim.scenarios.model.Scenario;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Reports say what became of client requests, and `requests-done` demands that all are done.
class RequestsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "raft | | {at: 1s, do: append, node: n, command: a} | 3 | 0 | 0",
                "raft | | {at: 1ms, do: append, node: n1, command: a}, {at: 1s, do: append, node: n1, command: a} | 1 | 0 | 1",
                "raft | {at: 1s, cut: {from: all, to: leader}} | {at: 2s, do: append, node: n, command: a} | 0 | 0 | 3",
                "raft | | {at: 1ms, do: get, node: n1, key: a}, {at: 1s, do: put, node: n, key: a, value: b} | 3 | 1 | 0",
                "raft | {at: 1s, cut: {from: all, to: leader}} | {at: 2s, do: get, node: n, key: a} | 0 | 0 | 3",
                "bully | {at: 1s, crash: n3}, {at: 1s, pause: n2} | {at: 2s, do: elect, node: n} | 1 | 1 | 1",
                "chang-roberts | {at: 1s, crash: n3} | {at: 2s, do: elect, node: n1} | 0 | 0 | 1",
                "chord | | {at: 6s, do: lookup, node: n, key: a}, {at: 7s, do: put, node: n1, key: a, value: b} | 4 | 0 | 0",
                "chord | | {at: 6s, do: leave, node: n2}, {at: 7s, do: get, node: n2, key: a} | 1 | 0 | 1",
                "raft | | | 0 | 0 | 0"
            })
    void ofTheWorkload(String algorithm, String faults, String workload, long done, long refused, long unanswered) {
        assertCounts(
                "nodes: {n: {run: " + algorithm + ", count: 3}}, faults: [" + Strings.nullToEmpty(faults)
                        + "], workload: [" + Strings.nullToEmpty(workload) + "]",
                done,
                refused,
                unanswered);
    }

    @ParameterizedTest
    @CsvSource({"udp, 0s, 1, 0, 0", "udp, 9s, 0, 0, 1", "tcp, 9s, 0, 1, 0"})
    void ofUppercaseClients(String transport, String start, long done, long refused, long unanswered) {
        String params = ", params: {transport: " + transport + "}}";
        assertCounts(
                "nodes: {server: {run: uppercase-server, start: {at: " + start + "}" + params
                        + ", client: {run: uppercase-client" + params + "}",
                done,
                refused,
                unanswered);
    }

    @ParameterizedTest
    @CsvSource({"0s, 1, 0", "9s, 0, 1"})
    void ofChordClients(String start, long done, long unanswered) {
        assertCounts(
                "nodes: {n1: {run: chord, start: {at: " + start + "}}, c: {run: chord-query, params: {key: a}}}",
                done,
                0,
                unanswered);
    }

    private static void assertCounts(String yaml, long done, long refused, long unanswered) {
        RunResult run =
                ScenarioRun.of(Scenario.parse("{stop: {at: 10s}, expect: [{finally: requests-done}], " + yaml + "}"));

        assertEquals(
                List.of(done, refused, unanswered),
                Stream.of(ClientRequest.Outcome.values()).map(run::requests).toList());
        assertEquals(
                done > 0 && refused + unanswered == 0, run.verdicts().getFirst().holds());
        boolean isExplained = !run.ledger().lines().isEmpty()
                && (done > 0 || run.scenario().workload().isEmpty());
        RunResult unchecked = ScenarioRun.of(Scenario.parse("{stop: {at: 10s}, " + yaml + "}"));
        assertEquals(
                refused + unanswered > 0 && !isExplained,
                unchecked.warnings().toString().contains("not all client requests"));
        assertFalse(run.warnings().toString().contains("not all client requests"));
    }
}
