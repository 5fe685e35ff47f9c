package dsim.scenarios.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.random.Seed;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeedRangeTest {

    @ParameterizedTest
    @CsvSource({"3, 1, 3", "0..0, 0, 1", "16..20, 16, 5", "0x10, 16, 1", "10000000, 1, 10000000"})
    void includesBothEnds(String text, long first, long size) {
        assertEquals(new SeedRange(Seed.of(first), size), SeedRange.parse(text));
    }

    /// 2⁶³ − 1 and 2⁶³ are neighbours, because a seed has no sign.
    @Test
    void listsItsSeedsAcrossTheLargestSignedNumber() {
        assertEquals(
                List.of(Seed.of(Long.MAX_VALUE), Seed.of(Long.MIN_VALUE)),
                SeedRange.parse("0x7fffffffffffffff..0x8000000000000000").all());
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "00", "5..4", "10000001", "0..10000000", "0..0xffffffffffffffff", "..5", "5.."})
    void refusesARangeThatIsEmptyOrTooLarge(String text) {
        assertThrows(IllegalArgumentException.class, () -> SeedRange.parse(text));
    }
}
