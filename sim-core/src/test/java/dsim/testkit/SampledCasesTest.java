package dsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SampledCasesTest {

    private static final String METHOD = "[engine:junit-jupiter]/[class:SomeTest]/[test-template:holds(int)]";

    private static List<Integer> sampleOfTwelve(int percent) {
        return IntStream.rangeClosed(1, 12)
                .filter(number -> SampledCases.runs(METHOD + "/[test-template-invocation:#" + number + "]", percent))
                .boxed()
                .toList();
    }

    @Test
    void areEveryFifthCaseInTheBasicTests() {
        assertTrue(SampledCases.runs(METHOD, 20));
        assertEquals(List.of(1, 6, 11), sampleOfTwelve(20));
    }

    @Test
    void areAllCasesAmongTheProofs() {
        assertEquals(12, sampleOfTwelve(100).size());
    }
}
