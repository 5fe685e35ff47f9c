package dsim.algorithms.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.raft.RaftMessage.Appended;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteLeadersTest {

    private static final Address FOLLOWER = Address.of("n1", 1);
    private static final Address LEADER = Address.of("n2", 1);

    @ParameterizedTest
    @CsvSource({"false, 1000, 1", "false, 10, 0", "true, 1000, 0"})
    void tellsOnceOfAFollowerThatCannotCatchUp(boolean isLeaderLocal, int acceptsEvery, int expected) {
        RemoteLeaders narration = new RemoteLeaders(_ -> Optional.empty());
        List<String> sentences = new ArrayList<>();
        TraceDispatcher events = new TraceDispatcher(
                ImmutableList.of(event -> narration.apply(event).ifPresent(sentences::add)));
        events.emit(Kind.START, 0, FOLLOWER, "");
        if (isLeaderLocal) {
            events.emit(Kind.START, 0, LEADER, "");
        }

        for (int answer = 1; answer <= 200; answer++) {
            events.emit(
                    Kind.SEND, answer, FOLLOWER, LEADER, new Appended(1, answer % acceptsEvery == 0, 0), answer, 0, "");
        }

        assertEquals(expected, sentences.size());
    }
}
