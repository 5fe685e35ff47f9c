package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.judge.Ending;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.trail.TrailRecorder;
import dsim.trace.TraceEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedRunTest {

    private static final String PROBING = "nodes: {p: {run: bully, count: 3}}\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        stop: {at: 5s}                 | probe-every: 1s    | PLANNED
        stop: {at: 5s}                 | probe-every: never | PLANNED_AND_IDLE
        stop: {when: quiescent}        | probe-every: never | QUIESCENT
        stop: {at: 5s, max-events: 10} | probe-every: 1s    | EVENT_LIMIT
        """)
    void knowsHowItHasEnded(String stop, String params, Ending expected) {
        Scenario scenario = Scenario.parse(stop + "\nnodes: {p: {run: bully, count: 3, params: {" + params + "}}}");

        assertEquals(expected, new SimulatedRun(scenario).evaluate().ending());
    }

    @Test
    void stopsSoonAfterAFailureOnlyIfAsked() {
        Scenario scenario = Scenario.parse(PROBING + "stop: {at: 50s}\nexpect: [{always: two-leaders}]");

        RunResult cut = new SimulatedRun(scenario).stopAtFailure(true).evaluate();
        RunResult whole = new SimulatedRun(scenario).evaluate();

        assertEquals(Ending.AT_FAILURE, cut.ending());
        assertEquals(1_000_000_000L, cut.virtualNanos());
        assertEquals(Ending.PLANNED, whole.ending());
        assertEquals(50_000_000_000L, whole.virtualNanos());
    }

    @Test
    void givesAUsersProgramTheSameReportAsACommand() {
        Scenario storm = Scenario.parse(PROBING + """
            stop: {at: 120s}
            faults: [{at: 1s, for: 1s, crash: p1}]
            chaos: {storm: true}
            expect: [{finally: leader-agreed}]
            """);

        RunResult run = new SimulatedRun(storm).explain();

        assertEquals(1, run.plannedFaults());
        assertTrue(run.ledger().lines().size() > 1);
        assertEquals(
                JsonPrinter.print(new RunReport(run).document()),
                JsonPrinter.print(new RunReport(ScenarioRun.of(storm)).document()));
    }

    /// Both downloads are too long for the trail to keep their messages, but only one ends for lack of time.
    @Tag("proof")
    @ParameterizedTest
    @CsvSource({"'done-between: 6s..12s', false", "'at: 12s', true"})
    void repeatsAFailedRunUnlessItOnlyLackedTime(String stop, boolean isRepeated) {
        Scenario scenario = Scenario.parse("""
            stop: {%s}
            network: {latency: 20ms, tcp: simple}
            nodes:
              tracker: {run: torrent-tracker}
              seed: {run: torrent-peer, up: 100Mbit/s, params: {seed: true, size: 1GiB}}
              peer: {run: torrent-peer, count: 10, up: 100Mbit/s, params: {size: 1GiB}}
            expect: [{finally: running-peers-complete}]
            """.formatted(stop));
        StartCounter counter = new StartCounter();

        RunResult run = new SimulatedRun(scenario, counter).explain();

        assertEquals(Status.FAIL, run.outcome());
        assertEquals(isRepeated ? 2 : 1, counter.runs);
        assertFalse(run.story().isEmpty());
    }

    private static final class StartCounter implements TrailRecorder.Follower {
        int runs;

        @Override
        public void on(TraceEvent event) {
            runs += event.index() == 1 ? 1 : 0;
        }
    }
}
