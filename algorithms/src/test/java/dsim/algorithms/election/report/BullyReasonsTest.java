package dsim.algorithms.election.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.bully.BullyElection;
import dsim.algorithms.bully.BullyMessage;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BullyReasonsTest {

    private static final Joined MEMBER = new Joined(ProcessId.of(2), IdOrder.LARGEST);
    private static final Address SELF = Address.of("self", 1);

    private final ElectionAppearances picture = new ElectionAppearances();
    private final BullyReasons reasons =
            new BullyReasons(picture, BullyMessage.COUNTED, BullyElection.Timer.COORDINATOR_TIMEOUT);

    @ParameterizedTest
    @CsvSource({"high, false", "alias, true"})
    void claimsNothingAboutOtherMembersIfAReceiverIsUnknown(String receiver, boolean isSilent) {
        picture.learn(ProcessId.of(3), Address.of("high", 1));
        picture.learn(ProcessId.of(1), Address.of("low", 1));
        follow(Kind.OBSERVATION, SELF, new ElectionStarted());
        follow(Kind.SEND, Address.of(receiver, 1), new BullyMessage.Election());
        ElectionReasons.Reason win =
                follow(Kind.OBSERVATION, SELF, new BecameLeader(MEMBER.self())).orElseThrow();

        assertEquals(isSilent, win.evidence().apply(ProcessId.of(3)).isEmpty());
        assertEquals(isSilent, win.evidence().apply(ProcessId.of(1)).isEmpty());
    }

    private Optional<ElectionReasons.Reason> follow(Kind kind, Address peer, Object subject) {
        return reasons.follow(new TraceEvent().set(kind, 0, SELF, peer, subject, 1, 0, ""), MEMBER);
    }
}
