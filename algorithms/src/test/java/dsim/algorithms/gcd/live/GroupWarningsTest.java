package dsim.algorithms.gcd.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.GroupMessage;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The live commands say why another program has stayed outside the group.
class GroupWarningsTest {

    private static TraceEvent event(Kind kind, Object subject) {
        return new TraceEvent().set(kind, 0, Address.of("self", 1), Address.of("other", 1), subject, 1, 0, "");
    }

    @Test
    void nameTheFirstThreeReasonsForRefusingAPickle() {
        ServerWarnings server = new ServerWarnings("self");
        server.on(event(Kind.DELIVER, new GroupMessage.InvalidRequest(new GroupMessage.Reply("no pickle", false))));
        for (String reason : List.of("port", "port", "verb", "id", "host")) {
            server.on(event(Kind.DELIVER, new GroupMessage.InvalidRequest(new GroupMessage.Reply(reason, true))));
        }

        assertEquals(
                List.of("port.", "verb.", "id."),
                server.warnings().stream()
                        .map(each -> each.replaceAll(".*: ", ""))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"CLOSED, 1", "RESET, 1", "REFUSED, 0", "TIMED_OUT, 0"})
    void nameASilentMemberUnlessItIsDownOrSpeaksLater(DisconnectReason end, int warnings) {
        SilentMembers members = new SilentMembers();
        members.on(event(
                Kind.SEND,
                new GroupMessage.Election(Optional.empty(), Optional.empty(), ImmutableMap.of(), Optional.empty())));
        members.on(event(Kind.DISCONNECT, end));
        assertTrue(members.warnings().isEmpty());

        members.on(event(Kind.OBSERVATION, new BecameLeader(new ProcessId(3, 1_000_001))));
        assertEquals(warnings, members.warnings().size());

        members.on(event(Kind.DELIVER, new GroupMessage.Probe()));
        assertTrue(members.warnings().isEmpty());
    }
}
