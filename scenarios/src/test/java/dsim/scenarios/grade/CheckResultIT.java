package dsim.scenarios.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.program.ProgramLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckResultIT {

    /// Beside Raft, `has-leader` reads the actors. Beside Bully, it reads the lines of the programs.
    @ParameterizedTest
    @CsvSource({"raft, OTHER", "bully, NEEDS_ALL_FACTS"})
    void unmatchedRuleCanExcuseOnlyACheckOfPrograms(String algorithm, CheckResult.Kind kind, @TempDir Path directory)
            throws IOException {
        ProgramLab.Ran ran =
                new ProgramLab(directory).with("p.py", "print('up')").run("""
                nodes:
                  a: {run: %s, count: 3}
                  p: {python: p.py, watch: [{line: 'leader (.+)', leader: $1}]}
                faults: [{at: 5s, crash: a}]
                expect: [{finally: has-leader}]
                """.formatted(algorithm));

        assertThat(CheckResult.in(ran.result())).extracting(CheckResult::kind).containsExactly(kind);
    }
}
