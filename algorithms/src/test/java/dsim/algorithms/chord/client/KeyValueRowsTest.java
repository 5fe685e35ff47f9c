package dsim.algorithms.chord.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.reports.table.TableException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeyValueRowsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "key,value\napple,a dark shade of red\n7,NA\n",
                "apple,a dark shade of red\n7,NA",
                "value;key\r\na dark shade of red;apple\r\nNA;7\r\n",
                "My fruit\n\n,key,value\n0,apple,a dark shade of red\n1,7,NA\n",
                "| key | value |\n| --- | --- |\n| apple | a dark shade of red |\n| 7 | NA |\n"
            })
    void readsEachKeyWithItsValue(String text) {
        assertEquals(
                Map.of("apple", Map.of("value", "a dark shade of red"), "7", Map.of("value", "NA")),
                CsvTable.parse(CsvTable.clean(text).text()).rows());
    }

    @ParameterizedTest
    @ValueSource(strings = {"key,value\na,1\nb,1,5\nc,2", "key,value\na,1\nb\nc,2", "key,value\na,1\n,2", "a\nb"})
    void refusesRowsWithoutExactlyAKeyAndAValue(String text) {
        assertThrows(TableException.class, () -> CsvTable.clean(text));
    }
}
