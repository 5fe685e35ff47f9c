package dsim.scenarios.run.trail;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MessageTextTest {

    @Test
    void keepsAQuotedValueAndTheOuterFieldsOfALongMessage() {
        String entries = IntStream.range(0, 200).mapToObj(i -> "v" + i).collect(Collectors.joining(", "));

        String shown = MessageText.shortened("Append term=7 entries=[" + entries + "] commit=3", 80, List.of("v150"));

        assertTrue(Words.of(shown).containsAll(List.of("Append", "7", "v149", "v150", "v151", "3")), shown);
        assertTrue(shown.length() <= 80, shown);
    }

    @Test
    void keepsAQuotedValueInAMessageWithoutSpaces() {
        String shown = MessageText.shortened("x,".repeat(300) + "needle" + ",y".repeat(300), 60, List.of("needle"));

        assertTrue(shown.contains("needle") && shown.length() <= 60, shown);
    }

    @Test
    void findsAValueOnlyAsAWholeWord() {
        assertTrue(Words.contains("put v14, b=v1]", "v1"));
        assertFalse(Words.contains("v14 v1-2 v1.5 xv1", "v1"));
    }
}
