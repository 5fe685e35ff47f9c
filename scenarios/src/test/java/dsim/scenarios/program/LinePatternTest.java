package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.sim.socket.ProgramException;
import org.junit.jupiter.api.Test;

class LinePatternTest {

    private static final String LONG = "ab ".repeat(660);

    @Test
    void endsWhereBacktrackingWouldNot() {
        LinePattern pattern = LinePattern.of(".* .* .* .* .* leader (.*)");

        assertFalse(pattern.isIn(LONG));
        assertEquals("7", pattern.group("a b c d e leader 7 " + LONG, 1).substring(0, 1));
    }

    @Test
    void repeatsAGroupWithoutAStack() {
        LinePattern pattern = LinePattern.of("((\\w|\\s)+) leads");

        assertFalse(pattern.isIn(LONG.repeat(50)));
        assertEquals(LONG.repeat(50) + "7", pattern.group(LONG.repeat(50) + "7 leads", 1));
    }

    @Test
    void keepsWhatOnlyJavaHasWithinABudget() {
        assertEquals("7", LinePattern.of(".*(?<=is )(\\d) \\1").group(LONG + "is 7 7", 1));
        assertFalse(LinePattern.of("[a-z&&[^b]].*x").isIn("b&".repeat(900) + "x"));

        LinePattern endless = LinePattern.of("(.*) .* .* .* \\1x");
        String refusal =
                assertThrows(ProgramException.class, () -> endless.isIn(LONG)).getMessage();
        assertTrue(String.valueOf(refusal).contains(endless.toString()), refusal);
    }
}
