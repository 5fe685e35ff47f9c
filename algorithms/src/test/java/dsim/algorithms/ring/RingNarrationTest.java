package dsim.algorithms.ring;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.upTo;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.election.SmallWorld;
import dsim.algorithms.election.SmallWorld.Refusal;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.Electorates;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.Member;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.report.ElectionNarration;
import dsim.algorithms.ring.RingElection.Timer;
import dsim.algorithms.ring.RingMessage.StartElection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The textbook ring as a classroom hears it. */
class RingNarrationTest {

    private static List<String> told(Electorate electorate) {
        int n = electorate.members().size();
        Ring.Config config = new Ring.Config(
                Duration.ofMillis(500),
                Optional.of(Duration.ofMinutes(1)),
                Optional.empty(),
                InitialLeader.HIGHEST,
                USUAL,
                Ring.Config.Bug.NONE,
                /* looksAgain= */ true);
        SmallWorld<RingMessage, Timer> world =
                new SmallWorld<>(upTo(n), RingElection.factory(electorate, config), Refusal.TOLD);
        ElectionNarration narration = new ElectionNarration(RingMessage.COUNTED, RingMessage::content);
        List<String> sentences = new ArrayList<>();
        world.listen(event -> narration.apply(event).ifPresent(sentences::add));
        world.startAll();
        world.crash(p(n));
        world.tell(p(2), new StartElection());
        world.run();
        return sentences;
    }

    @Test
    void describesBothLaps() {
        assertEquals(
                List.of(
                        "p5 is the coordinator",
                        "p5 crashes",
                        "p2 notices that coordinator p5 does not answer",
                        "p2 starts an election",
                        "p2 sends ELECTION [2] to p3",
                        "p3 sends ELECTION [2 3] to p4",
                        "p4 sends ELECTION [2 3 4] to p5",
                        "p4 sends ELECTION [2 3 4] to p1",
                        "p1 sends ELECTION [2 3 4 1] to p2",
                        "p2 sends COORDINATOR [2 3 4 1] to p3",
                        "p3 sends COORDINATOR [2 3 4 1] to p4",
                        "p4 is the new coordinator",
                        "p4 sends COORDINATOR [2 3 4 1] to p1",
                        "p1 sends COORDINATOR [2 3 4 1] to p2"),
                told(electorate(5)));
    }

    @Test
    void shortensLongListsToAHundredColumns() {
        Electorate longest = Electorates.of(
                IdOrder.LARGEST,
                IntStream.rangeClosed(1, 40)
                        .mapToObj(k -> new Member(new ProcessId(366, 9999900 + k), p(k)))
                        .toList());

        List<String> sentences = told(longest);

        assertTrue(
                sentences.contains("p1 sends COORDINATOR [366/9999902 ... 366/9999901: 39] to p2"),
                sentences::toString);
        sentences.forEach(sentence -> assertTrue(sentence.length() <= 100, sentence));
    }
}
