package dsim.algorithms.changroberts;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;

import dsim.algorithms.changroberts.ChangRobertsMessage.Coordinator;
import dsim.algorithms.changroberts.ChangRobertsMessage.Election;
import dsim.algorithms.changroberts.ChangRobertsMessage.StartElection;
import dsim.algorithms.election.Samples;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.codec.MalformedMessageException;
import dsim.testkit.RecordingContext;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each kind of message of Chang and Roberts. */
class ChangRobertsMessageTest {

    private static final List<ChangRobertsMessage> SAMPLES =
            List.of(new Election(new ProcessId(365, 9999999)), new Coordinator(ProcessId.of(3)), new StartElection());

    @Test
    void isEncodedAndDecoded() throws MalformedMessageException {
        Samples.assertEachTravels(ChangRobertsMessage.class, SAMPLES);
    }

    @Test
    void isHandledByANode() {
        ChangRoberts.Config config = new ChangRoberts.Config(InitialLeader.NONE, USUAL, Optional.empty());

        Samples.assertEachIsTaken(
                ChangRobertsElection.factory(electorate(3), config).create(new RecordingContext<>(p(2))), SAMPLES);
    }
}
