package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventFilterTest {

    @ParameterizedTest
    @CsvSource({"p1, 5, true", "p3, 5, true", "p3, 7, false", "p2, 5, false", "p1 p3, 5, true", "p2 p3, 5, false"})
    void selectsAMessageFromP1ToP3(String nodes, long sentAt, boolean isSelected) {
        EventFilter filter = new EventFilter(
                Range.closed(4L, 6L), ImmutableSet.copyOf(Splitter.on(' ').split(nodes)), ImmutableSet.of());

        assertEquals(isSelected, filter.selects(sentAt, "p1", "p3"));
    }
}
