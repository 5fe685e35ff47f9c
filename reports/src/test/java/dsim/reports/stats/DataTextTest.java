package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.reports.stats.DataText.MistakesException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DataTextTest {

    @Test
    void readsCommonFormats() throws MistakesException {
        Tally tally =
                DataText.values("\ufeff# degrees\r\n3\r\n\r\n 4, 4,\t7.5  # four, twice\n1e3 % and\n.5,+2", false);

        assertEquals(List.of("0.5 x 1", "2.0 x 1", "3.0 x 1", "4.0 x 2", "7.5 x 1", "1000.0 x 1"), lines(tally));
    }

    @Test
    void readsValuesWithTheirCounts() throws MistakesException {
        Tally tally = DataText.counts("# degree count\n5 1\n2, 10\n\n5\t3 # again\n0 4", true);

        assertEquals(List.of("0.0 x 4", "2.0 x 10", "5.0 x 4"), lines(tally));
    }

    private static List<String> lines(Tally tally) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < tally.distinct(); i++) {
            lines.add(tally.value(i) + " x " + tally.count(i));
        }
        return lines;
    }

    @Test
    void reportsErrorsWithTheirPosition() {
        assertEquals("""
            4:1 'zwei' is not a number; comments start with #
            5:1 a value must not be negative: -3
            6:1 '1;2' is not a number
            7:1 '0x10' is not a number
            8:1 '1d' is not a number
            ... and 1 more\
            """, mistakes("degree\n# x\n2\nzwei\n-3\n1;2\n0x10\n1d\nInfinity\n", false));
        assertEquals("2:4 1e999 is too large", mistakes("1\n2, 1e999", false));
        assertEquals("1:3 expected a whole number, found 2.5", mistakes("1 2.5 3.0", true));
        assertEquals("2:1 '\ufffd[2J' is not a number", mistakes("1\n\u001b[2J", true));
    }

    @Test
    void reportsMissingNumbers() {
        assertEquals("1:1 the file contains no numbers", mistakes("", false));
        assertEquals("1:1 the file contains no numbers", mistakes(" \n# 3\n,", false));
    }

    @Test
    void requiresTwoNumbersPerLineOfCounts() {
        MistakesException mistakes =
                assertThrows(MistakesException.class, () -> DataText.counts("5 1\n7\n8 1 2\n9 1e15\n4 1.5", true));

        assertEquals(4, mistakes.count());
        assertEquals("""
            2:1 missing count of '7'
            3:5 3 cells, but other rows have 2
            4:3 a count must be less than 10^15
            5:3 expected a whole number, found 1.5\
            """, mistakes.getMessage());
    }

    private static String mistakes(String text, boolean areWhole) {
        return assertThrows(MistakesException.class, () -> DataText.values(text, areWhole))
                .getMessage();
    }
}
