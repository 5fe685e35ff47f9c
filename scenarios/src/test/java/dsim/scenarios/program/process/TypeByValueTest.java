package dsim.scenarios.program.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypeByValueTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'HEADER': 'OFFER', 'BODY': 1}                 | OFFER
        {"from": "alice", "what": "vote"}              | vote
        {"sender": "p1", "data": "ELECTION"}           | ELECTION
        {"id": 3, "prepare": 7}                        | prepare
        {"type": 2, "id": 1}                           | type_2
        {"from": "p1", "text": "hello"}                | Data
        seq=4;kind=ack                                 | ack
        node3:REQUEST:17                               | REQUEST
        ('ELECTION', {'members': 3})                   | ELECTION
        7:Lorem ipsum dolor sit amet, consectetur elit | Data
        SAY hello to all of you out there              | SAY
        put colour red                                 | put
        """)
    void findsTheValueThatTellsMessagesApart(String text, String type) {
        assertEquals(type, TypeByValue.of(text));
    }
}
