package dsim.algorithms.chord.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableMap;
import org.junit.jupiter.api.Test;

class CsvTableTest {

    private static final String NAMES = "Player Id,Name,Position,Year,Yards\r\n";

    @Test
    void joinsTheFirstAndTheFourthColumnToTheKey() {
        CsvTable table = CsvTable.parse(NAMES
                + "tomfarris/2513861,\"Farris, Tom\",,1948,\"1,002\"\r\na,first,--,1,0\na,\"said \"\"no\"\"\",QB,1,0");

        assertEquals(
                ImmutableMap.of(
                        "tomfarris/25138611948",
                        ImmutableMap.of("Name", "Farris, Tom", "Position", "", "Yards", "1,002"),
                        "a1",
                        ImmutableMap.of("Name", "said \"no\"", "Position", "QB", "Yards", "0")),
                table.rows(),
                "the last row of a key counts");
    }

    @Test
    void reportsTheLineOfAnError() {
        assertEquals(
                "line 3: 2 columns, not 5",
                assertThrows(IllegalArgumentException.class, () -> CsvTable.parse(NAMES + "a,b,c,d,e\nx,y\n"))
                        .getMessage());
        assertEquals(
                "line 2: a quotation mark is not closed",
                assertThrows(IllegalArgumentException.class, () -> CsvTable.parse(NAMES + "a,\"b,c,d,e\n"))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> CsvTable.parse(""));
    }
}
