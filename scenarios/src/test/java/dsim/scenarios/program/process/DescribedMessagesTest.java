package dsim.scenarios.program.process;

import java.util.Optional;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.ParameterizedTest;
import static org.junit.jupiter.api.Assertions.assertEquals;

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
        assertEquals(Optional.of(type), new DescribedMessages.Description(new byte[0], name, text).type());
    }
}
