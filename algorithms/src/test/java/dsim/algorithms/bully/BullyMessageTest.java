package dsim.algorithms.bully;

import static dsim.algorithms.election.Processes.USUAL;
import static dsim.algorithms.election.Processes.electorate;
import static dsim.algorithms.election.Processes.p;

import dsim.algorithms.bully.BullyMessage.Coordinator;
import dsim.algorithms.bully.BullyMessage.Election;
import dsim.algorithms.bully.BullyMessage.Ok;
import dsim.algorithms.bully.BullyMessage.Probe;
import dsim.algorithms.bully.BullyMessage.ProbeAnswer;
import dsim.algorithms.bully.BullyMessage.StartElection;
import dsim.algorithms.election.Samples;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.codec.MalformedMessageException;
import dsim.testkit.RecordingContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Each kind of message of the Bully protocol. */
class BullyMessageTest {

    private static final List<BullyMessage> SAMPLES = List.of(
            new Election(),
            new Ok(),
            new Coordinator(new ProcessId(365, 9999999)),
            new Probe(),
            new ProbeAnswer(),
            new StartElection());

    @Test
    void isEncodedAndDecoded() throws MalformedMessageException {
        Samples.assertEachTravels(BullyMessage.class, SAMPLES);
    }

    @Test
    void isHandledByANode() {
        Bully.Config config = new Bully.Config(
                Duration.ofSeconds(1),
                Optional.of(Duration.ofSeconds(5)),
                Optional.empty(),
                InitialLeader.HIGHEST,
                USUAL,
                Bully.Config.Bug.NONE);

        Samples.assertEachIsTaken(
                BullyElection.factory(electorate(3), config).create(new RecordingContext<>(p(2))), SAMPLES);
    }
}
