package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmbiguousHostsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        node: {python: p.py, count: 3, host: "node{n-1}"}             | false
        node: {python: p.py, count: 3, host: "node{n-1}", edition: 6} | true
        node: {python: p.py, count: 3, host: "node{n}"}               | true
        node: {python: p.py, count: 3, host: node1}                   | true
        p: {python: p.py, count: 3, host: "node{n-1}"}                | true
        a: {python: p.py, host: [x, B]}, b: {python: p.py}            | false
        a: {python: p.py, host: b}, b: {python: p.py, host: b}        | true
        """)
    void refusesAHostThatNamesANodeOnAnotherMachine(String nodes, boolean isValid, @TempDir Path directory)
            throws IOException {
        assertThat(new ProgramLab(directory)
                        .with("p.py", "")
                        .read("nodes: {" + nodes + "}")
                        .scenario()
                        .isPresent())
                .isEqualTo(isValid);
    }
}
