package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The oracle is a HashMap.
class NameTableTest {

    /// "Aa" and "BB" have the same hash, and so have all strings of 17 such parts.
    private static String colliding(int number) {
        return Integer.toBinaryString(number | (1 << 17)).replace("0", "Aa").replace("1", "BB");
    }

    @Test
    @Tag("proof")
    void numbersNamesInTheOrderOfTheirFirstMention() {
        SplittableRandom random = new SplittableRandom(1);
        NameTable table = new NameTable();
        Map<String, Integer> numbers = new HashMap<>();
        List<String> names = new ArrayList<>();

        for (int i = 0; i < 100_000; i++) {
            int drawn = random.nextInt(20_000);
            String name =
                    List.of("peer" + drawn, "ř" + drawn, colliding(drawn), "").get(random.nextInt(4));
            assertEquals(numbers.containsKey(name), table.contains(name), name);
            if (numbers.putIfAbsent(name, names.size()) == null) {
                names.add(name);
            }
            assertEquals(numbers.get(name), table.add(name), name);
        }

        assertEquals(
                names, IntStream.range(0, table.size()).mapToObj(table::name).toList());
    }

    @Test
    void keepsManyNamesWithOneHashApart() {
        NameTable table = new NameTable();

        IntStream.range(0, 100_000).forEach(number -> table.add(colliding(number)));

        assertEquals(100_000, table.size());
        assertEquals(99_999, table.add(colliding(99_999)));
        assertFalse(table.contains(colliding(100_000)));
    }
}
