package dsim.algorithms.gcd.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ElectionObservation.LeaderLost;
import dsim.algorithms.election.protocol.IdOrder;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GcdBullyTest;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A recorded member follows another program from second 1, and misses it at second 3. The model is 5 s ahead.
class GroupModelTest {

    private static final ProcessId OWN = new ProcessId(1, 1);
    private static final ProcessId LEADER = new ProcessId(9, 9);
    private static final Address LISTENER = Address.of("127.0.0.1", 5000);

    private final GroupModel model = new GroupModel(GcdBullyTest.config(IdOrder.LARGEST, false));

    private void at(int second, Kind kind, Address peer, Object subject) {
        model.on(new TraceEvent()
                .set(
                        kind,
                        second * 1_000_000_000L,
                        Address.of("p1", 1),
                        Address.of(peer.toString(), 1),
                        subject,
                        0,
                        0,
                        ""));
    }

    private void observes(int second, Object observation) {
        at(second, Kind.OBSERVATION, Address.of("p1", 1), observation);
    }

    private void learns(int second, Address listener) {
        at(second, Kind.DELIVER, Address.of("gcd", 1), new GroupMessage.Members(ImmutableMap.of(LEADER, listener)));
    }

    @BeforeEach
    void losesItsLeader() {
        at(0, Kind.SEND, Address.of("gcd", 1), new GroupMessage.Join(OWN, Address.of("127.0.0.1", 4000)));
        learns(0, LISTENER);
        observes(1, new AcceptedLeader(LEADER));
        observes(3, new LeaderLost(LEADER));
    }

    @Test
    void keepsALeaderThatIsHeardAgain() {
        observes(4, new BecameLeader(OWN));
        observes(5, new AcceptedLeader(LEADER));

        assertEquals(List.of(), model.parts().faults());
    }

    @Test
    void keepsALeaderThatHadNoTimeToAnswer() {
        assertEquals(List.of(), model.parts().faults());
    }

    @Test
    void crashesALeaderThatIsReplacedAndNeverHeardAgain() {
        observes(4, new BecameLeader(OWN));

        assertEquals(List.of("{at: 7001ms, crash: other1}"), model.parts().faults());
    }

    @Test
    void restartsALeaderWhosePortWasClosed() {
        at(3, Kind.DISCONNECT, LISTENER, DisconnectReason.REFUSED);
        observes(5, new AcceptedLeader(LEADER));

        assertEquals(
                List.of("{at: 7001ms, crash: other1}", "{at: 10001ms, restart: other1}"),
                model.parts().faults());
    }

    @Test
    void restartsALeaderThatReturnsAtAnotherPortOnlyOnce() {
        learns(4, Address.of("127.0.0.1", 5001));
        observes(5, new AcceptedLeader(LEADER));
        at(6, Kind.DISCONNECT, LISTENER, DisconnectReason.REFUSED);

        assertEquals(
                List.of("{at: 7001ms, crash: other1}", "{at: 10001ms, restart: other1}"),
                model.parts().faults());
    }
}
