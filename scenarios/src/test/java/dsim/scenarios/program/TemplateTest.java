package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TemplateTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {name} {n} {port:gcd}  | p3 3 80
            2000-06-{10+n}         | 2000-06-13
            {6001 + n % 3}         | 6001
            {(n-5)%4} {-n+2*n/4}   | 2 -2
            {nn} {nn/2+1} {n%nn+1} | 7 4 4
            {count} {size} {N}     | {count} {size} {N}
            {"n": 1} {} {7}        | {"n": 1} {} {7}
            """)
    void fillsPlaceholdersAndKeepsOtherBraces(String text, String expanded) {
        assertEquals(expanded, new Template(text).expand("p3", 3, 7, _ -> 80));
    }
}
