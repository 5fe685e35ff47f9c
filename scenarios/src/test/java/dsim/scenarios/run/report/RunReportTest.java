package dsim.scenarios.run.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.run.Gremlins;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RunReportTest {

    private static final String SCENARIO = """
            seed: 18446744073709551615
            stop: {at: 8s}
            network: {latency: 10ms}
            nodes: {p: {run: bully, count: 3, params: {initial-leader: highest}}}
            faults: [{at: 1s, crash: p3}, {at: 7s, for: 1ms, cut: {from: p1, to: p2}}]
            expect:
              - {always: at-most-one-leader}
              - {sometimes: two-leaders}
              - {at: end, metric: messages.sent, max: 1}
            """;

    private Map<?, ?> json;

    @BeforeEach
    void setUp() throws BrokenRecordException {
        RunResult result = ScenarioRun.of(Gremlins.scenario("test", SCENARIO));
        json = (Map<?, ?>) JsonReader.read(JsonPrinter.print(
                new RunReport(result, Circumstances.simulated().wallMillis(12).build()).document()));
    }

    @Test
    void hasTheDocumentedFields() {
        assertEquals("test", json.get("scenario"));
        assertEquals(new BigDecimal("18446744073709551615"), json.get("seed"));
        assertEquals("18446744073709551615", json.get("seedText"), "for programs that round");
        assertEquals("fail", json.get("verdict"));
        assertEquals(new BigDecimal("8000000000"), json.get("virtualNanos"));
        assertEquals(new BigDecimal("12"), json.get("wallMillis"));
    }

    @Test
    void describesEachCheck() {
        List<?> checks = (List<?>) Objects.requireNonNull(json.get("checks"));

        assertEquals(3, checks.size());
        for (Object check : checks) {
            assertEquals(
                    ImmutableList.of("holds", "name", "at", "node", "vacuous", "says", "judged"),
                    ImmutableList.copyOf(((Map<?, ?>) check).keySet()));
        }
        Map<?, ?> last = (Map<?, ?>) checks.get(2);
        assertEquals("at end messages.sent max 1", last.get("name"));
        assertEquals(false, last.get("holds"));
        assertEquals(Optional.empty(), last.get("node"));
    }

    @Test
    void describesEachFault() {
        assertEquals(
                "[{\"fault\": \"crash p3\",\"armedAt\": 1000000000,\"firedAt\": 1000000000,\"affected\": 1,"
                        + "\"effect\": \"crashed p3\"},"
                        + "{\"fault\": \"cut {from: p1, to: p2}\",\"armedAt\": 7000000000,\"firedAt\": null,\"affected\": 0,"
                        + "\"effect\": \"cut nothing\"}]",
                JsonPrinter.line(Objects.requireNonNull(json.get("faults"))));
    }

    @Test
    void hasAllMetrics() {
        Map<?, ?> metrics = (Map<?, ?>) Objects.requireNonNull(json.get("metrics"));

        assertEquals(
                ImmutableList.of(
                        "dropped.by-reason",
                        "election.agreement",
                        "election.count",
                        "election.duration",
                        "election.first",
                        "election.messages",
                        "messages.by-type",
                        "messages.bytes",
                        "messages.delivered",
                        "messages.dropped",
                        "messages.duplicated",
                        "messages.in-flight",
                        "messages.sent",
                        "messages.surplus",
                        "requests.done",
                        "requests.refused",
                        "requests.unanswered",
                        "tcp.retransmissions",
                        "timers.fired"),
                ImmutableList.copyOf(metrics.keySet()));
        Map<?, ?> election = (Map<?, ?>) Objects.requireNonNull(metrics.get("election.messages"));
        assertEquals(election.get("total"), election.get("value"));
    }
}
