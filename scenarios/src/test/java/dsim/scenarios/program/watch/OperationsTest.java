package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The lines and messages of clients become a history. [Transcripts] explains the tables.
class OperationsTest {

    private final Transcripts transcripts;

    OperationsTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    private RunResult run(String steps, int edition) throws IOException {
        return transcripts.run(
                steps,
                "edition: " + edition + """
    , watch: [
      {line: '([A-Z]?) ?put (.)', begin: put, op: $1, value: $2},
      {line: '([A-Z]?) ?get', begin: get, op: $1},
      {line: 'cas (.+) (.+)', begin: cas, expected: $1, value: $2},
      {line: '([A-Z]?) ?is (.+)', end: $2, op: $1},
      {line: '([A-Z]?) ?no$', fail: true, op: $1},
      {line: 'starts (.)', begin: put, value: $1, end: none}]""",
                "faults: [{at: 20s, for: 1s, crash: p}], expect: [{linearizable: register}]");
    }

    /// The client restarts at 21 s.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        put a, no, no, is ok, get, no, is a                          | PASS
        put a, is ok, put b, no, is ok, get, is a                    | FAIL
        put a, is ok, put b, no, get, is b                           | FAIL
        no, put a, put a, is ok, is ok, get, is a                    | PASS
        put a, is ok, get, is a, read, is b                          | VACUOUS
        put a, get, is ok, is a                                      | VACUOUS
        is ready, put a, is ok, put b, is ok, get, is a              | FAIL
        cas None 1, is True, cas 2 3, is false                       | PASS
        cas None 1, no, cas 1 2, is true                             | FAIL
        cas None 1, cas 1 2, is true                                 | PASS
        cas None 1, is maybe                                         | VACUOUS
        A put b, > b, > b, B get, B is b, A no, > b, A is ok         | PASS
        A put b, > b, A no, B get, B is b, > b, A is ok              | PASS
        A put a, A is ok, B put b, @ 22 & C get & B is ok & C is a   | PASS
        A put a, A is ok, B put b, @ 22 & B is ok & C get & C is a   | FAIL
        starts z, A put a, A is ok, @ 22 & starts z & B get & B is a | PASS
        starts z, A put a, A is ok, @ 22 & starts z & B get & B is z | FAIL
        starts z, A put a, A no, B get, B is z                       | VACUOUS
        starts z, get, is z                                          | PASS
        """)
    void placesEachAnswer(String steps, Status expected) throws IOException {
        assertOutcome(expected, run(steps, 7));
        assertOutcome(expected, run(steps, 6));
    }

    /// The last column is the verdict of release 0.7.0, which its records need.
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        put b, > b, no, get, > get, is b                      | FAIL    | FAIL
        put b, > b, no, > b, no, get, is b                    | FAIL    | FAIL
        put b, > b & > b, no, no, get, is b                   | FAIL    | FAIL
        put b, > b, > b, no, get, is b                        | PASS    | PASS
        put b, > b, no, > b, get, is b                        | PASS    | PASS
        put b, > b & > b, no, get, is b                       | PASS    | FAIL
        put b, > 0x0001, no, > 0x0001, get, is b              | PASS    | FAIL
        put b, > 1 b, no, put b, > 2 b, get, is b             | PASS    | PASS
        put b, > 1 b, no, > 2 b, get, is b                    | VACUOUS | PASS
        put b, > 1 b, no, > 2 b, is ok, get, is b             | PASS    | PASS
        put b, > b, no, > abort b, get, is b                  | VACUOUS | PASS
        put a, is ok, put b, no, > ping, get, is b            | VACUOUS | FAIL
        put a, is ok, put b, no, > put b, get, is b           | VACUOUS | PASS
        put a, is ok, put b, > b, no, > ping, get, is a       | PASS    | PASS
        put b, > b, no, > ping, get, is b, get, is c          | FAIL    | FAIL
        A put 1, > PUT 1, A no, B get, > GET HTTP/1.1, B is 1 | FAIL    | PASS
        A put b, > b, A no, B get, > get, B is b              | FAIL    | FAIL
        A put b, > b, A no, B get, > get, B is none           | VACUOUS | VACUOUS
        A put b, > b, A no, B get, > b, B is b                | VACUOUS | PASS
        A put b, > b, A no, B get, > 2 b, > get, B is b       | VACUOUS | PASS
        A put b, > b, A no, > 2 b, B get, B is b              | VACUOUS | PASS
        A put b, > b, A no, B get, > get, B is none, > 2 b, C get, > get, C is b | VACUOUS | PASS
        A put b, > b, A no, B put c, > c b, B is ok, C get, > get, C is b | VACUOUS | PASS
        A put b, > b, A no, > b, B get, > get, B is b         | PASS    | PASS
        A put b, > b, A no / -, -, -, get, > get, is b        | FAIL    | FAIL
        A put b, > b, A no, @ 22 & > b & B get & B is b       | VACUOUS | FAIL
        put a & is ok & get & is a, put b, put c              | PASS    | VACUOUS
        """)
    @Tag("proof")
    void guessesNoAttemptsAndNoDeclarations(String steps, Status expected, Status inEdition6) throws IOException {
        assertOutcome(expected, run(steps, 7));
        assertOutcome(inEdition6, run(steps, 6));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        put a, > a, no, > a, no, > a, is ok, get, is a      | 2
        put a, > a, no, > a, is ok, put a, is ok, get, is a | 3
        put a, > a, no, > a, get, is a                      | 1
        """)
    void countsARedirectedWriteOnce(String steps, long answered) throws IOException {
        for (int edition : List.of(6, 7)) {
            assertThat(run(steps, edition)
                            .verdicts()
                            .getFirst()
                            .judged()
                            .orElseThrow()
                            .count())
                    .isEqualTo(answered);
        }
    }
}
