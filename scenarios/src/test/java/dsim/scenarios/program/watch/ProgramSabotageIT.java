package dsim.scenarios.program.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The properties of programs need evidence. {@code VerdictTableIT} tries each of them with right and wrong programs. */
class ProgramSabotageIT {

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsPython() {
        PythonLab.assumePython();
    }

    /** Runs three nodes. Node {@code n} begins its program after {@code n} seconds. */
    private JsonNode run(String program, String rules, String check, String faults) throws IOException {
        PythonLab lab = new PythonLab(directory);
        lab.write(
                "p.py",
                "n = int(sys.argv[1]); nap = time.sleep; say = lambda x: print('is', x)\nnap(n)\n" + program
                        + "\nnap(99)");
        lab.write(
                "s.yaml",
                "{stop: {at: 20s}, nodes: {p: {python: 'p.py {n}', count: 3, watch: [{line: 'is (.+)', " + rules
                        + "}]}}, faults: [" + faults + "], expect: [{" + check + "}]}");
        Shell.Said said = lab.dsim("run s.yaml --json");
        assertFalse(said.out().isEmpty(), said.err());
        return new JsonMapper().readTree(said.out());
    }

    private String verdict(String program, String rules, String check, String faults) throws IOException {
        return run(program, rules, check, faults).get("verdict").asString();
    }

    @ParameterizedTest
    @CsvSource({"nap(0.5), pass", "nap(1.5), fail", "sum(range(9999)), vacuous"})
    void needsACriticalSectionThatTakesTime(String section, String expected) throws IOException {
        String rules = "acquire: lock}, {line: out, release: lock";

        assertEquals(
                expected, verdict("say('in'); " + section + "; print('out')", rules, "always: mutual-exclusion", ""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {at: 500ms, pause: [p2, p3]}          | vacuous
        {at: 500ms, crash: [p2, p3]}          | vacuous
        {at: 500ms, for: 5s, pause: [p2, p3]} | pass
        {at: 9s, crash: [p2, p3]}             | pass
        """)
    void needsTwoNodesThatDelivered(String fault, String expected) throws IOException {
        assertEquals(expected, verdict("say(1)", "deliver: $1", "finally: exactly-once", fault));
    }

    @ParameterizedTest
    @CsvSource({"say(3); nap(6); say(1), pass", "say(3), fail", "say(1), vacuous"})
    void acceptsASingleSurvivorOnlyIfItTookOver(String program, String expected) throws IOException {
        String check = "eventually: leader-agreed, within: 5s, after: crash";

        assertEquals(expected, verdict(program, "leader: $1", check, "{at: 5s, crash: [p2, p3]}"));
    }

    @ParameterizedTest
    @CsvSource({"decide: x, agreement", "deliver: $1, same-order"})
    void warnsOfASilentNodeUnlessItHasCrashed(String rule, String check) throws IOException {
        String program = "if n < 3: say(1); say(2)";

        assertTrue(run(program, rule, "always: " + check, "")
                .get("warnings")
                .toString()
                .contains("p3"));
        assertFalse(run(program, rule, "always: " + check, "{at: 1s, crash: p3}")
                .get("warnings")
                .toString()
                .contains("p3"));
    }
}
