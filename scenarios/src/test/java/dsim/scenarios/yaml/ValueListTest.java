package dsim.scenarios.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ValueListTest {

    @Test
    void splitsOnlyOutsideBracketsAndQuotes() {
        assertEquals(
                List.of("\"a.py {n} x\"", "\"a.py [1,2]\"", "\"a.py 1,2\"", "[3, 4]"),
                ValueList.split("a.py {n} x, a.py [1,2],'a.py 1,2',[3,4]"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a {n,b", "[1,2", "1,2]", "a {n},,b", ""})
    void refusesAMissingValueOrBracket(String text) {
        assertEquals(List.of(), ValueList.split(text));
    }
}
