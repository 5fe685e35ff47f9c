package dsim.algorithms.ring;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.election.Samples;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.ring.RingMessage.Ack;
import dsim.algorithms.ring.RingMessage.Coordinator;
import dsim.algorithms.ring.RingMessage.Election;
import dsim.algorithms.ring.RingMessage.Probe;
import dsim.algorithms.ring.RingMessage.ProbeAnswer;
import dsim.algorithms.ring.RingMessage.StartElection;
import dsim.codec.MalformedMessageException;
import dsim.testkit.RecordingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each kind of message on the textbook ring. */
class RingMessageTest {

    private static final Lap LAP = new Lap(new ProcessId(365, 9999999), 7);
    private static final ImmutableList<ProcessId> UP = ImmutableList.of(ProcessId.of(1), ProcessId.of(3));

    private static final List<RingMessage> SAMPLES = List.of(
            new Election(LAP, UP),
            new Coordinator(LAP, UP),
            new Ack(LAP, 9),
            new Probe(),
            new ProbeAnswer(),
            new StartElection());

    @Test
    void isEncodedAndDecoded() throws MalformedMessageException {
        Samples.assertEachTravels(RingMessage.class, SAMPLES);
    }

    @Test
    void isHandledByANode() {
        Ring.Config config = new Ring.Config(
                Duration.ofMillis(100),
                Optional.of(Duration.ofMinutes(1)),
                Optional.empty(),
                InitialLeader.HIGHEST,
                USUAL,
                Ring.Config.Bug.NONE,
                /* looksAgain= */ true);

        Samples.assertEachIsTaken(
                RingElection.factory(electorate(3), config).create(new RecordingContext<>(p(2))), SAMPLES);
    }

    @Test
    void containsItsStarter() {
        assertThrows(IllegalArgumentException.class, () -> new Election(LAP, ImmutableList.of()));
        assertThrows(IllegalArgumentException.class, () -> new Coordinator(LAP, ImmutableList.of()));
    }
}
