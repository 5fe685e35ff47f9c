package dsim.scenarios.run.trail;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.testkit.Shell;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each scenario plants the cause of its failure, so the events that the trail has to contain are known.
class TrailTest {

    private static final String LOST_ANNOUNCEMENT = """
        stop: {at: 60s}
        network: {latency: 10ms}
        nodes: {p: {run: bully, count: 2, params: {bug: no-repeat}}}
        faults: [{lose: p2->p1 ProbeAnswer#2}, {lose: p2->p1 Coordinator#2}, {lose: p2->p1 Coordinator#3, may-be-idle: true}]
        expect: [{finally: leader-agreed}]
        """;

    private static final String CRASH_IN_HANDSHAKE = """
        stop: {at: 2s}
        network: {latency: 100ms}
        nodes:
          peer: {run: bitcoin-peer, params: {network: regtest}}
          c: {run: bitcoin-client, params: {network: regtest, height: 151}}
        faults: [{at: 450ms, crash: peer}]
        expect: [{finally: block-fetched}]
        """;

    private static final String LATE_PARTITION = """
        stop: {at: 50020s}
        nodes: {p: {run: bully, count: 4}}
        faults: [{at: 50000s, partition: {blocks: [[p1, p2], [p3, p4]]}}]
        expect: [{always: at-most-one-leader}]
        """;

    /// The events of a scenario's trail, each as its kind, its node and the type of its subject.
    private static List<String> trailOf(String scenario, TraceSink... listeners) {
        return new SimulatedRun(Scenario.parse(scenario), listeners)
                .explain().trail().stream()
                        .flatMap(row -> row.events().stream())
                        .map(event ->
                                event.kind() + " " + event.node().host() + " " + MessageTypes.nameOf(event.subject()))
                        .toList();
    }

    @Test
    void showsTheMessageThatANodeStillWaitsFor() {
        List<String> trail = trailOf(LOST_ANNOUNCEMENT);

        List<String> afterLastChange = trail.subList(trail.lastIndexOf("OBSERVATION p1 ElectionStarted"), trail.size());
        assertTrue(
                afterLastChange.containsAll(
                        List.of("SEND p1 Election", "SEND p2 Ok", "SEND p2 Coordinator", "OBSERVATION p1 Silence")),
                trail.toString());
    }

    @Test
    void doesNotShowTheEndOfALeadersPauseAsAnElection() {
        List<String> trail = trailOf("""
            stop: {at: 9s}
            nodes: {p: {run: bully, count: 2, params: {probe-every: never}}}
            faults: [{at: 3s, for: 1s, pause: p2, may-be-idle: true}, {at: 6s, crash: p2}]
            expect: [{finally: leader-agreed}]
            """);

        assertTrue(trail.contains("OBSERVATION p2 BecameLeader"), trail.toString());
        assertFalse(trail.contains("OBSERVATION p2 Promotion"), trail.toString());
    }

    @Tag("proof")
    @Test
    void isTheSameHoweverLongTheRunGoesOnAfterTheFailure() {
        String scenario = """
            stop: {at: %s}
            nodes: {p: {run: bully, count: 4}}
            faults: [{at: 5s, for: 10s, partition: {blocks: [[p1, p2], [p3, p4]]}}]
            expect: [{always: at-most-one-leader}]
            """;

        List<String> trail = trailOf(scenario.formatted("20s"));

        assertTrue(
                trail.containsAll(List.of(
                        "OBSERVATION p4 BecameLeader",
                        "FAULT - Line",
                        "SEND p2 Election",
                        "OBSERVATION p2 BecameLeader")),
                trail.toString());
        assertEquals(trail, trailOf(scenario.formatted("20000s")));
    }

    @Tag("proof")
    @Test
    void showsTheMessagesBeforeAFailureAtTheEndOfAVeryLongRun() {
        List<String> trail = trailOf(LATE_PARTITION);

        assertTrue(trail.contains("SEND p2 Election"), trail.toString());
    }

    @Tag("proof")
    @Test
    void showsNoEarlyMessagesIfTheRepetitionOfARunIsInterrupted() {
        TrailRecorder.Follower interruption = new TrailRecorder.Follower() {
            private boolean isRepetition;

            @Override
            public void onRepetition() {
                isRepetition = true;
            }

            @Override
            public void on(TraceEvent event) {
                if (isRepetition && event.kind() == TraceEvent.Kind.TIMER && event.index() > 1_000) {
                    throw new RunStoppedException("interrupted");
                }
            }
        };

        List<String> trail = trailOf(LATE_PARTITION, interruption);

        assertFalse(trail.isEmpty());
        assertTrue(trail.stream().noneMatch(event -> event.matches("(SEND|DELIVER) .*")), trail.toString());
    }

    @Test
    void leavesOutBookkeepingThatNeverVaries(@TempDir Path directory) {
        String out = Shell.in(directory)
                .run("run", "gossip-lab", "--until", "16.15s", "--details")
                .out();

        assertTrue(out.contains(": Gossip text="), out);
        assertFalse(out.contains("form="), out);
    }

    @Test
    void leavesOutBookkeepingThatVaries(@TempDir Path directory) {
        String out = Shell.in(directory)
                .run("run", "ring-process-five-starts", "--until", "1.12s", "--details")
                .out();

        assertTrue(out.contains("Coordinator up=[5, 6, 7, 8, 1, 2, 3, 4]"), out);
    }

    @Test
    @Tag("proof")
    void showsBothElectionsAndTheCrashBetweenThemInAStorm(@TempDir Path directory) {
        Shell.Said said = Shell.in(directory).run("hunt", "raft-bug-lost-vote", "--storm", "--no-shrink", "--brief");

        List<String> lines = said.out().lines().toList();
        assertTrue(lines.size() <= 32, said.out());
        assertTrue(
                lines.stream().filter(line -> line.contains("isGranted=true")).count() >= 2, said.out());
        assertTrue(said.out().contains("vote=none"), said.out());
    }

    @Test
    void showsTheThreeMissedRepliesOfAFalseDeath() {
        for (String kind : List.of("gossip", "gossip-lab")) {
            List<String> trail = trailOf("""
                    stop: {at: 90s}
                    nodes:
                      seed: {run: %1$s-seed}
                      peer: {run: %1$s-peer, count: 2, start: {at: 1s, every: 1s}, params: {seeds: seed}}
                    faults: [{at: 20s, partition: {blocks: [[seed, peer1], [peer2]]}}]
                    expect: [{always: no-false-deaths}]
                    """.formatted(kind));

            assertEquals(3, Collections.frequency(trail, "SEND peer1 LivenessRequest"), trail.toString());
        }
    }

    private static List<String> wordsOf(String scenario) {
        return new SimulatedRun(Scenario.parse(scenario))
                .explain().trail().stream().map(Trail.Row::words).toList();
    }

    @Test
    void saysThatTheReceiverCrashedWhileAMessageWasOnItsWay() {
        List<String> rows = wordsOf(CRASH_IN_HANDSHAKE);

        assertTrue(rows.contains("c -> peer: verack (lost: receiver down on arrival)"), rows.toString());
    }

    @Test
    void doesNotReportTheSilenceOfACrashedNode() {
        List<String> trail = trailOf(CRASH_IN_HANDSHAKE);

        assertTrue(trail.stream().anyMatch(event -> event.startsWith("CRASH peer")), trail.toString());
        assertFalse(trail.contains("OBSERVATION peer Silence"), trail.toString());
    }

    @Test
    void beginsWithASentenceThatNamesThePeerThatNeverHeard() {
        Scenario scenario = Scenario.parse("""
            stop: {at: 30s}
            nodes:
              seed: {run: gossip-seed}
              peer: {run: gossip-peer, count: 3, start: {at: 1s, every: 1s}, params: {seeds: seed}}
            faults: [{at: 10s, partition: {blocks: [[seed, peer1, peer2], [peer3]]}}]
            expect: [{finally: everyone-heard}]
            """);

        List<String> words =
                Words.of(ScenarioRun.of(scenario).verdicts().getFirst().explanation());

        assertTrue(words.contains("peer3") && !words.contains("peer2"), words.toString());
    }
}
