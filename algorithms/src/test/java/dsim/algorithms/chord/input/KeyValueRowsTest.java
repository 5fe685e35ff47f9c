package dsim.algorithms.chord.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.reports.table.TableException;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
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

    @ParameterizedTest
    @ValueSource(strings = {"key,value,owner,year\npear,green,ann,2020", "owner;year;value;Key\nann;2020;green;pear"})
    void takesTheKeysOfAWideTableFromTheColumnOfThatName(String text) {
        assertEquals(
                Map.of("pear", Map.of("value", "green", "owner", "ann", "year", "2020")),
                CsvTable.parse(CsvTable.clean(text).text()).rows());
    }

    @Test
    void prefersATabToCommas() {
        assertEquals(
                Map.of("oak", Map.of("value", "tall, old, green")),
                CsvTable.parse(CsvTable.clean("oak\ttall, old, green\n").text()).rows());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Alien: Covenant,2017",
                "Alien: Covenant;2017",
                "Alien: Covenant\t2017",
                "a=b,2017",
                "I: a  2017",
                "\"a;b\",2017",
                "a|b\t2017"
            })
    void keepsPunctuationInTheKeysOfAnExportedTable(String line) {
        assertEquals(
                Map.of(line.replaceAll("\"|\\W+2017", ""), Map.of("value", "2017")),
                CsvTable.parse(CsvTable.clean(line).text()).rows());
    }

    @Test
    void keepsColonsInNamedKeys() {
        assertEquals(
                Set.of("I: a", "II: b"),
                CsvTable.parse(CsvTable.clean("key,value\nI: a,1\nII: b,2").text())
                        .rows()
                        .keySet());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "oak: tree\nrose: flower",
                "oak = tree",
                "oak:\ttree",
                "oak: tall, old",
                "oak;tall, old, green",
                "key,value\n",
                "id,name,team,year",
                "oak a tall tree\nrose a red flower",
                "fruit,colour,owner,note\npear,green,ann,ripe"
            })
    void refusesDoubtfulKeysAndEmptyTables(String text) {
        assertThrows(TableException.class, () -> CsvTable.clean(text));
    }
}
