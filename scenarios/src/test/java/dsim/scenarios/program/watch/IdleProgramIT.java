package dsim.scenarios.program.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A program that does nothing has no property, except that it raises no exception. */
class IdleProgramIT {

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsPython() {
        PythonLab.assumePython();
    }

    private JsonNode run(String program, String rule, String check) throws IOException {
        PythonLab lab = new PythonLab(directory);
        lab.write("p.py", program + "\ntime.sleep(99)");
        lab.write("c.py", "def check(run): pass");
        lab.write(
                "s.yaml",
                "{stop: {at: 9s}, nodes: {p: {python: 'p.py {n}', count: 3, watch: [{line: 'is (.+)', " + rule
                        + "}]}}, expect: [" + check + "]}");
        return new JsonMapper().readTree(lab.dsim("run s.yaml --json").out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        leader: $1   | {finally: leader-agreed}                      | fail
        leader: $1   | {always: at-most-one-leader}                  | vacuous
        leader: $1   | {sometimes: two-leaders}                      | fail
        decide: $1   | {always: agreement}                           | vacuous
        deliver: $1  | {always: same-order}                          | vacuous
        deliver: $1  | {finally: exactly-once}                       | vacuous
        acquire: $1  | {always: mutual-exclusion}                    | vacuous
        begin: get   | {linearizable: register}                      | vacuous
        show: $1     | {finally: {prints: done}}                     | fail
        show: $1     | {always: {never-prints: ERROR}}               | vacuous
        show: $1     | {finally: {checker: c.py}}                    | vacuous
        show: $1     | {finally: requests-done}                      | fail
        show: $1     | {at: end, metric: election.messages, max: 9}  | vacuous
        show: $1     | {always: no-exception}                        | pass
        """)
    void doesNotPass(String rule, String check, String verdict) throws IOException {
        assertEquals(verdict, run("", rule, check).get("verdict").asString());
    }

    @Test
    void isNotLeftOutOfAnAgreement() throws IOException {
        JsonNode run = run("if sys.argv[1] != '3': print('is p1')", "leader: $1", "{finally: leader-agreed}");

        assertEquals("fail", run.get("verdict").asString());
        assertEquals("p3", run.at("/checks/0/node").asString());
    }
}
