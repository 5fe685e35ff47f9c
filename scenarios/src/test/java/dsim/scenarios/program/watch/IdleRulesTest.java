package dsim.scenarios.program.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.Programs;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A rule that never matches gets a warning. [Transcripts] explains the steps.
class IdleRulesTest {

    private final Transcripts transcripts;

    IdleRulesTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    /// Records contain the metric, so it still counts each group.
    @ParameterizedTest
    @ValueSource(ints = {1, 6, 7})
    void groupsThatShareARuleShareItsWarning(int edition) throws IOException {
        RunResult result = transcripts.run("hello & exit 0 / leader=b & exit 0", """
            stop: {at: 9s}
            nodes:
              a: {python: p.py, edition: %1$d, watch: [{line: 'leader is (.+)', leader: $1}]}
              b: {python: p.py, edition: %1$d, watch: [{line: 'leader is (.+)', leader: $1}]}
            """.formatted(edition));

        assertThat(result.warnings()).singleElement().asString().contains("a, b", "'leader=b'");
        assertThat(result.metrics())
                .hasEntrySatisfying(
                        Programs.UNMATCHED_RULES,
                        count -> assertThat(count.value()).hasValue(2));
    }
}
