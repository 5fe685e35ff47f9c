package dsim.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PaletteTest {

    @Test
    void givesAShippedNameTheSameNumberInEachFigure() {
        assertEquals(List.of(1), numbers("ring"));
        assertEquals(List.of(2, 1, 0), numbers("Chang–Roberts", "ring", "Bully"));
    }

    @Test
    void givesOtherNamesTheFreeNumbers() {
        assertEquals(List.of(1, 0, 3, 2, 1), numbers("mine", "bully", "yours", "chang-roberts", "mine"));
    }

    private static List<Integer> numbers(String... inFigure) {
        return Stream.of(inFigure)
                .map(name -> Palette.ELECTIONS.numberOf(name, List.of(inFigure)))
                .toList();
    }
}
