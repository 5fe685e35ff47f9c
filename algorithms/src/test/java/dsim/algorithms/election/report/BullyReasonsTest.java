package dsim.algorithms.election.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithms.bully.BullyElection;
import dsim.algorithms.bully.BullyMessage;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.ElectionStarted;
import dsim.algorithms.election.protocol.ElectionObservation.Joined;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

    @ParameterizedTest
    @CsvSource({"2, 5", "5, 2"})
    void marksTheLeaderThatJoinsAnotherWhateverItsRank(int first, int second) {
        Map<Address, Appearance> looks = new HashMap<>();
        for (int id : List.of(first, second)) {
            Address node = Address.of("p" + id, 1);
            for (Object step :
                    List.of(new Joined(ProcessId.of(id), IdOrder.LARGEST), new BecameLeader(ProcessId.of(id)))) {
                looks.putAll(picture.apply(new TraceEvent().set(Kind.OBSERVATION, id, node, step)));
            }
        }

        assertEquals(
                Set.of(Address.of("p" + second, 1)),
                Maps.filterValues(looks, Appearance::isWrong).keySet());
    }

    private Optional<ElectionReasons.Reason> follow(Kind kind, Address peer, Object subject) {
        return reasons.follow(new TraceEvent().set(kind, 0, SELF, peer, subject, 1, 0, ""), MEMBER);
    }
}
