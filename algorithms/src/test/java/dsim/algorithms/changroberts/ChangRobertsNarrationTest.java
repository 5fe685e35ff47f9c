package dsim.algorithms.changroberts;

import static dsim.algorithms.election.Processes.p;
import static dsim.algorithms.election.Processes.ring;
import static dsim.algorithms.election.Processes.upTo;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.algorithms.changroberts.ChangRobertsMessage.StartElection;
import dsim.algorithms.election.SmallWorld;
import dsim.algorithms.election.SmallWorld.Refusal;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.report.ElectionNarration;
import dsim.codec.Transport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Chang and Roberts' algorithm as a classroom hears it. */
class ChangRobertsNarrationTest {

    @Test
    void describesTheCandidates() {
        ElectionOptions waits =
                new ElectionOptions(false, IdOrder.LARGEST, Transport.Kind.DATAGRAM, false, Optional.empty());
        ChangRoberts.Config config = new ChangRoberts.Config(InitialLeader.NONE, waits, Optional.empty());
        SmallWorld<ChangRobertsMessage, Void> world =
                new SmallWorld<>(upTo(3), ChangRobertsElection.factory(ring(List.of(1, 3, 2)), config), Refusal.SILENT);
        ElectionNarration narration = new ElectionNarration(ChangRobertsMessage.COUNTED, ChangRobertsMessage::content);
        List<String> sentences = new ArrayList<>();
        world.listen(event -> narration.apply(event).ifPresent(sentences::add));

        world.startAll();
        world.tell(p(1), new StartElection());
        world.run();

        assertEquals(
                List.of(
                        "p1 starts an election",
                        "p1 sends ELECTION 1 to p2",
                        "p2 starts an election",
                        "p2 sends ELECTION 3 to p3",
                        "p3 sends ELECTION 3 to p1",
                        "p1 sends ELECTION 3 to p2",
                        "p2 is the new coordinator",
                        "p2 sends COORDINATOR 3 to p3",
                        "p3 sends COORDINATOR 3 to p1",
                        "p1 sends COORDINATOR 3 to p2"),
                sentences);
    }
}
