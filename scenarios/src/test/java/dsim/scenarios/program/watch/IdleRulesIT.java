package dsim.scenarios.program.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.ProgramLab;
import dsim.scenarios.program.Programs;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdleRulesIT {

    /** Records contain the metric, so it still counts each group. */
    @ParameterizedTest
    @ValueSource(ints = {1, 6})
    void groupsThatShareARuleShareItsWarning(int edition, @TempDir Path directory) throws IOException {
        RunResult result = new ProgramLab(directory)
                .with("p.py", "import sys; print(sys.argv[1])")
                .run("""
                nodes:
                  a: {python: p.py hello, edition: %1$d, watch: [{line: 'leader is (.+)', leader: $1}]}
                  b: {python: p.py leader=b, edition: %1$d, watch: [{line: 'leader is (.+)', leader: $1}]}
                """.formatted(edition))
                .result();

        assertThat(result.warnings()).singleElement().asString().contains("a, b", "'leader=b'");
        assertThat(result.metrics())
                .hasEntrySatisfying(
                        Programs.UNMATCHED_RULES,
                        count -> assertThat(count.value()).hasValue(2));
    }
}
