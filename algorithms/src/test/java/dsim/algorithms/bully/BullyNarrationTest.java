package dsim.algorithms.bully;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.upTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.bully.BullyElection.Timer;
import dsim.algorithms.bully.BullyMessage.StartElection;
import dsim.algorithms.election.SmallWorld;
import dsim.algorithms.election.SmallWorld.Refusal;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.Electorates;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.Member;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.report.ElectionNarration;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The Bully algorithm as a classroom hears it. */
class BullyNarrationTest {

    private static List<String> told(Electorate electorate, Refusal refusal) {
        int n = electorate.members().size();
        Bully.Config config = new Bully.Config(
                Duration.ofSeconds(1),
                Optional.of(Duration.ofSeconds(5)),
                Optional.of(Duration.ofSeconds(1)),
                InitialLeader.HIGHEST,
                USUAL,
                Bully.Config.Bug.NONE);
        SmallWorld<BullyMessage, Timer> world =
                new SmallWorld<>(upTo(n), BullyElection.factory(electorate, config), refusal);
        ElectionNarration narration = new ElectionNarration(BullyMessage.COUNTED);
        List<String> sentences = new ArrayList<>();
        world.listen(event -> narration.apply(event).ifPresent(sentences::add));
        world.startAll();
        world.run(Duration.ofMillis(100));
        world.crash(p(n));
        world.tell(p(1), new StartElection());
        world.run(Duration.ofMillis(1500));
        world.start(p(n));
        world.run(Duration.ofMillis(500));
        return sentences;
    }

    @Test
    void describesAnElection() {
        assertEquals(
                List.of(
                        "p4 is the coordinator",
                        "p4 crashes",
                        "p1 notices that coordinator p4 does not answer",
                        "p1 starts an election",
                        "p1 sends ELECTION to p2",
                        "p1 sends ELECTION to p3",
                        "p1 sends ELECTION to p4",
                        "p2 answers OK to p1",
                        "p2 starts an election",
                        "p2 sends ELECTION to p3",
                        "p2 sends ELECTION to p4",
                        "p3 answers OK to p1",
                        "p3 starts an election",
                        "p3 sends ELECTION to p4",
                        "p3 answers OK to p2",
                        "p3 is the new coordinator",
                        "p3 sends COORDINATOR to p1",
                        "p3 sends COORDINATOR to p2",
                        "p3 sends COORDINATOR to p4",
                        "p4 is back",
                        "p4 starts an election",
                        "p4 is the new coordinator",
                        "p4 sends COORDINATOR to p1",
                        "p4 sends COORDINATOR to p2",
                        "p4 sends COORDINATOR to p3"),
                told(electorate(4), Refusal.SILENT));
    }

    @Test
    void fitsAHundredColumnsWithTheLongestIds() {
        Electorate longest = Electorates.of(
                IdOrder.LARGEST,
                List.of(
                        new Member(new ProcessId(366, 9999997), p(1)),
                        new Member(new ProcessId(366, 9999998), p(2)),
                        new Member(new ProcessId(366, 9999999), p(3))));

        List<String> sentences = told(longest, Refusal.TOLD);

        assertTrue(sentences.contains("p1 notices that coordinator p3 does not answer"), sentences::toString);
        sentences.forEach(sentence -> assertTrue(sentence.length() <= 100, sentence));
    }
}
