package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DescribedMessagesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Message | Message(from=3, type=ELECTION)                  | ELECTION
            Packet  | Packet(msgType="vote", body="A")                | vote
            Packet  | Packet(kind=2)                                  | Packet_2
            Message | Message(sender=Peer(type=LEADER), what=PREPARE) | PREPARE
            Vote    | Vote(state=FOLLOWER, term=2)                    | Vote
            Message | Message(type=null)                              | Message
            OkMsg   | OkMsg(note="fine")                              | OkMsg
            Request | Request(name="alice")                           | Request
            Message | Message(from="bob", port=7)                     | Message
            put     | put("KEY", Entry(type=A))                       | put
            """)
    void takesTheTellingFieldOrTheName(String name, String text, String type) {
        assertEquals(
                Optional.of(type),
                new DescribedMessages.Description(ByteString.empty(), name, text, ImmutableSet.of()).type(_ -> false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            message | Election          | Election
            msg     | Leader 4          | Leader
            what    | ping, from node3  | ping
            event   | vote              | vote
            """)
    void namesOneClassForAllMessagesAsJsonAndPicklesDo(String field, String value, String type) {
        DescribedMessages.Description java = new DescribedMessages.Description(
                ByteString.empty(),
                "Message",
                "Message(sender=\"bob\", %s=\"%s\")".formatted(field, value),
                ImmutableSet.of());
        String pickle = "c__main__\nMessage\n)\u0081}(" + pickled("sender") + pickled("bob") + pickled(field)
                + pickled(value) + "ub.";

        assertEquals(Optional.of(type), java.type(_ -> false));
        assertEquals(Optional.of(type), PickledObjects.typeOf(pickle));
        assertEquals(type, TypeByValue.of("{\"sender\": \"bob\", \"%s\": \"%s\"}".formatted(field, value)));
        assertEquals(Optional.of("Message"), java.type("Message"::equals));
    }

    private static String pickled(String text) {
        return "\u008c" + (char) text.length() + text;
    }
}
