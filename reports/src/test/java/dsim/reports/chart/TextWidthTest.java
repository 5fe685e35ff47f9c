package dsim.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class TextWidthTest {

    @Test
    void keepsANumberWithItsUnitOnTheNarrowestLine() {
        assertEquals(List.of("10 %", "loss,", "20 ms,", "α = 2.5"), TextWidth.wrap("10 % loss, 20 ms, α = 2.5", 12, 1));
    }

    /// Chinese and Japanese characters are squares.
    @Test
    void givesAnIdeographTheWidthOfTheFontSize() {
        assertEquals(200, TextWidth.of("図表", 100), 5);
    }

    /// At size 100, a digit is 63 wide, and the ellipsis 98.
    @Test
    void shortensTheMiddleOfATextThatIsTooWide() {
        assertEquals("0123456789", TextWidth.shortened("0123456789", 100, 631));
        assertEquals("0123…6789", TextWidth.shortened("0123456789", 100, 629));
        assertEquals("01…89", TextWidth.shortened("0123456789", 100, 351));
        assertEquals("0…9", TextWidth.shortened("0123456789", 100, 1));
        assertEquals("😀…😀", TextWidth.shortened("😀😀😀😀", 100, 1));
    }
}
