package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Maps;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/// Tests the answers that the processes of a class print in particular situations, in virtual time.
class ClassResultsTest {

    private static Classroom classroom(ParseResult lab, TraceSink listener) {
        return new Classroom(lab, new Rng(StreamKey.of(Seed.of(1), "class")), listener);
    }

    private static Map<String, LiveResult> runTogether(Classroom classroom, Duration time) {
        classroom.nodes().forEach(classroom::start);
        classroom.pass(time);
        return Maps.toMap(classroom.nodes(), classroom::stop);
    }

    /// The first word of each warning, which is the node that the warning is about.
    private static List<String> blamedIn(LiveResult result) {
        return result.run().warnings().stream()
                .map(warning -> warning.substring(0, warning.indexOf(' ')))
                .toList();
    }

    @Test
    void raftNodesNameTheirLeaderAndTheCommittedEntries() {
        Classroom classroom = classroom(Classroom.lab("raft-leader-crash", "nodes.n.count=3"), _ -> {});

        List<String> results = runTogether(classroom, Duration.ofSeconds(15)).values().stream()
                .map(Classroom::localResult)
                .toList();

        String leader = results.stream()
                .filter(result -> result.contains("leads"))
                .findFirst()
                .orElseThrow()
                .substring(0, 2);
        assertEquals(
                classroom.nodes().stream()
                        .map(node -> node + (node.equals(leader) ? " leads" : " follows " + leader + " in")
                                + " term 1. It has committed 3 entries: 'a', 'b', 'c'.")
                        .toList(),
                results);
    }

    @Test
    void aLoneRaftNodeKnowsNoLeader() {
        Classroom classroom = classroom(Classroom.lab("raft-leader-crash"), _ -> {});

        classroom.start("n1");
        classroom.pass(Duration.ofSeconds(5));

        assertEquals("n1 knows no leader. It has committed no entry.", Classroom.localResult(classroom.stop("n1")));
    }

    @Test
    void aRingNodeFindsTheLeaderOfAnElectionThatHasSkippedIt() {
        Classroom classroom = classroom(Classroom.lab("ring-process-five-starts"), _ -> {});

        // The lap begins at p5 after 1 s, and waits 500 ms at each of p6, p7, p1, p2, p3 and p4.
        classroom.start("p5");
        classroom.start("p8");
        classroom.startAfter(Duration.ofMillis(2200), "p6");
        classroom.pass(Duration.ofSeconds(30));

        assertEquals("p6 follows p8.", Classroom.localResult(classroom.stop("p6")));
    }

    @Test
    void chordFormsARingWithAProcessThatDrawsByAddressAndNamesThatProcess() {
        Classroom classroom = classroom(Classroom.lab("chord-lab", "nodes.n.count=3"), _ -> {});

        classroom.start("n1");
        classroom.start("n2", Classroom.lab("chord-lab", "nodes.n.count=3", "nodes.n.params.draws-by-name=false"));
        classroom.start("n3");
        classroom.pass(Duration.ofMinutes(2));
        Map<String, LiveResult> results = Maps.toMap(classroom.nodes(), classroom::stop);

        assertEquals(
                Map.of("n1", List.of("n2"), "n2", List.of(), "n3", List.of("n2")),
                Maps.transformValues(results, ClassResultsTest::blamedIn));
        results.forEach((node, result) -> classroom.nodes().stream()
                .filter(other -> !other.equals(node))
                .forEach(other -> assertTrue(Classroom.localResult(result).contains("essor " + other), node)));
    }

    @Test
    void chordKeepsIdentifiersThatAreHashesOfAddresses() {
        String[] settings = {"nodes.n.count=2", "nodes.n.params.identifiers=address", "nodes.n.params.bits=160"};
        Set<String> live = new TreeSet<>();
        Set<String> simulated = new TreeSet<>();

        runTogether(
                classroom(Classroom.lab("chord-lab", settings), event -> addIdentifier(event, live)),
                Duration.ofSeconds(10));
        ScenarioRun.evaluate(Classroom.simulated("chord-lab", settings), event -> addIdentifier(event, simulated));

        assertEquals(2, live.size());
        assertTrue(live.stream().noneMatch(simulated::contains), live + " " + simulated);
    }

    private static void addIdentifier(TraceEvent event, Set<String> identifiers) {
        if (event.subject() instanceof ChordObservation.Linked links) {
            identifiers.add(links.self().id().toString());
        }
    }

    @Test
    void aGossipPeerWarnsOnlyOfASleepOfMoreThanThreeLivenessPeriods() {
        List<List<String>> blamed = new ArrayList<>();
        for (int seconds : List.of(25, 40)) {
            Classroom classroom = classroom(Classroom.lab("gossip-lab", "nodes.peer.count=2", "faults=[]"), _ -> {});
            classroom.nodes().forEach(node -> {
                classroom.start(node);
                classroom.pass(Duration.ofSeconds(1));
            });
            classroom.pass(Duration.ofSeconds(30));

            classroom.suspend("peer2", Duration.ofSeconds(seconds));
            classroom.pass(Duration.ofMinutes(2));

            assertEquals(List.of(), blamedIn(classroom.stop("peer1")));
            blamed.add(blamedIn(classroom.stop("peer2")));
        }

        assertEquals(List.of(List.of(), List.of("peer2")), blamed);
    }
}
