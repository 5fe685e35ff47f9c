package dsim.scenarios.live.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.live.EndpointException;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.live.LiveRun;
import dsim.scenarios.live.LiveRuns;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.run.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DroppedPlanIT {

    private static Status outcome(String yaml) throws EndpointException {
        return result(yaml).outcome();
    }

    private static RunResult result(String yaml) throws EndpointException {
        try (LiveRun run = LiveRuns.open("stop: {at: 10s}\n" + yaml)) {
            return run.carryOut(Optional.of(Duration.ofMillis(100))).run();
        }
    }

    /// An election on a ring of three costs 6 messages, so a bound of 7 fails with the request too.
    @ParameterizedTest
    @CsvSource({"6, PASS", "7, FAIL"})
    void excusesOnlyAFailureThatTheRequestWouldPrevent(int messages, Status expected) throws EndpointException {
        assertEquals(expected, outcome("""
            nodes: {p: {run: ring, count: 3, params: {initial-leader: highest, probe-every: 20ms}}}
            workload: [{at: 1s, do: elect, node: p1}]
            expect: [{finally: leader-agreed}, {at: end, metric: election.messages, min: %d}]
            """.formatted(messages)));
    }

    @Test
    void isVacuousIfOnlyTheRequestWouldCauseAMessage() throws EndpointException {
        assertEquals(Status.VACUOUS, outcome("""
            nodes: {p: {run: bully, count: 3, params: {initial-leader: highest, probe-every: never}}}
            workload: [{at: 1s, do: elect, node: p1}]
            expect: [{finally: leader-agreed}]
            """));
    }

    @Test
    void doesNotAskForALongerRunIfOnlyTheRequestCouldMeetTheDeadline() throws EndpointException {
        RunResult idle = result("""
            nodes: {p: {run: ring, count: 3, params: {initial-leader: none, elect-on-start: false}}}
            workload: [{at: 1s, do: elect, node: p1}]
            expect: [{eventually: leader-agreed, within: 9s}]
            """);

        assertEquals(Status.VACUOUS, idle.outcome());
        assertTrue(idle.verdicts().getFirst().advice().contains("--as-planned"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{always: at-most-one-leader}", ""})
    void isVacuousIfTheDaemonRefusesEveryMember(String checks) throws EndpointException {
        assertEquals(Status.VACUOUS, outcome("""
            nodes:
              g: {run: gcd, params: {dialect: f24}}
              p: {run: gcd-bully, count: 3, params: {gcd: g, dialect: f19}}
            faults: [{at: 2s, crash: leader}]
            expect: [%s]
            """.formatted(checks)));
    }

    @Test
    void isVacuousWithoutAPlanIfNoElectionHasEnded() throws EndpointException {
        assertEquals(Status.VACUOUS, outcome("""
            nodes:
              g: {run: gcd, params: {dialect: f24}}
              p: {run: gcd-bully, count: 3, params: {gcd: g, dialect: f19}}
            expect: [{at: end, metric: election.duration, max: 2s}]
            """));
    }

    @Test
    void namesALeftOutCrashInTheVerdict() {
        ParseResult reading = LiveRuns.read(
                "{stop: {at: 9s}, nodes: {p: {run: bully, count: 3}}, faults: [{at: 2s, crash: leader}]}");

        LivePlan plan = LivePlan.of(reading);

        assertEquals(Optional.of("the planned crash was left out"), plan.leftOutFaults(reading.orThrow(), Status.PASS));
        assertEquals(Optional.empty(), plan.asPlanned().leftOutFaults(reading.orThrow(), Status.PASS));
    }

    @Test
    void leavesOutChecksByTheirTriggersAndNotByTheirWords() {
        ParseResult reading = LiveRuns.read("""
            stop: {at: 10s}
            nodes: {p: {run: bully, count: 3}}
            faults: [{at: 2s, crash: leader}]
            expect: [{finally: leader-agreed, says: "And after: peace."}, {eventually: leader-agreed, after: crash}]
            """);
        LivePlan plan = LivePlan.of(reading);

        assertEquals(plan.entries("expect").subList(1, 2), plan.checksOfFaults(reading.orThrow()));
        assertEquals(List.of(), plan.asPlanned().checksOfFaults(reading.orThrow()));
    }
}
