package dsim.scenarios.run.trail;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Table;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinesBeforeFailureTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x1 & a.log x1, a.log x2 & x2            | x1 x2
            x1, x2, a.log x1 & a.log x2             | x1 x2
            x1 & x1 & a.log x1 & a.log x1           | x1 x1
            a.log x1 & a.log x1, x2                 | x1 x1 x2
            """)
    void showALineOnceForEachTimeThatTheProgramReportedIt(String steps, String expected, @TempDir Path directory)
            throws IOException {
        RunResult run = new Transcripts(directory)
                .run(steps + ", oops", "start: {at: 0s}", "expect: [{finally: {prints: never}}]");

        Table lines = (Table) run.story().orElseThrow().further().stream()
                .filter(section -> section.key().equals("linesBeforeFailure"))
                .findFirst()
                .orElseThrow();
        assertThat(Pattern.compile("x\\d")
                        .matcher(lines.rows().toString())
                        .results()
                        .map(MatchResult::group)
                        .collect(Collectors.joining(" ")))
                .isEqualTo(expected);
    }
}
