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
            put     | put("KEY", Entry(type=A))                       | put
            """)
    void takesTheTellingFieldOrTheName(String name, String text, String type) {
        assertEquals(
                Optional.of(type),
                new DescribedMessages.Description(ByteString.empty(), name, text, ImmutableSet.of()).type());
    }
}
