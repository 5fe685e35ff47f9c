package dsim.scenarios.program.watch;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each property passes a correct program and no wrong program, alone and together with each feature that it may meet. */
@Tag("proof")
class VerdictTableIT {

    /** Three nodes act in rounds, and go on where they were after a restart. A bug shows only in the last round of one node. */
    private static final String PROGRAM = """
        def say(value, word="is"):
            print(word, PADDING + str(value))

        def repeat(value):
            for attempt in range(ATTEMPTS):
                say(value)

        def ask(request, answer):
            print(request)
            for attempt in range(1, ATTEMPTS):
                print("not the leader")
            say(answer)

        def lock():
            with open("lock", "wb") as file:
                if bug:
                    nap(0.1)
                else:
                    fcntl.flock(file, fcntl.LOCK_EX)
                repeat("held")
                nap(0.3)
                say("held", "was")

        udp = socket.socket(type=socket.SOCK_DGRAM)
        udp.bind(("", 7000 + n))
        for r in range(8):
            if not os.path.exists(f"{n}.{r}"):
                nap(max(0, 946684801 + 3 * r - time.time()))
                print("round", r)
                udp.sendto(b"hello", ("localhost", 7001 + n % 3))
                bug = IS_WRONG and r == 7 and n == 2
                ACTION
                os.mkdir(f"{n}.{r}")
        """;

    private enum Row {
        AGREEMENT("always: agreement", "decide: $1", "repeat(bug)"),
        SAME_ORDER("always: same-order", "deliver: $1", "repeat((r, bug)); repeat((r, not bug))"),
        EXACTLY_ONCE("finally: exactly-once", "deliver: $1", "ask('send', r); bug and say(r)"),
        NO_LOST_MESSAGE("finally: exactly-once", "deliver: $1", "bug or ask('send', r)"),
        SAME_STATE("finally: same-state", "state: $1", "repeat(r - bug)"),
        UNIQUE("always: unique", "unique: $1", "ask('next', (n, 0 if bug else r))"),
        LEADER_AGREED("finally: leader-agreed", "leader: $2", "repeat(1 if bug else 3)"),
        AT_MOST_ONE_LEADER("always: at-most-one-leader", "leader: $2", "repeat(2 if bug else 3)"),
        ONE_LEADER_PER_TERM("always: one-leader-per-term", "leader: self, term: $1", "repeat(3 * r + n - bug)"),
        MUTUAL_EXCLUSION("always: mutual-exclusion", "acquire: $2}, {line: 'was x*(.+)', release: $1", "lock()"),
        LINEARIZABLE(
                "linearizable: register",
                "end: $1}, {line: 'put (.+)', begin: put, value: $1}, {line: get, begin: get}, {line: not the leader, fail: true",
                "ask(f'put {PADDING}{n}.{r}', 'ok'); ask('get', f'{n}.{r - bug}')"),
        PRINTS(
                "eventually: {prints: is x*fine, each: p}, after: calm",
                "show: $2",
                "repeat('stuck' if IS_WRONG and (r > 0 or not HAS_FAULTS) else 'fine')"),
        NEVER_PRINTS("always: {never-prints: 'True'}", "show: $2", "repeat(bug)");

        private final String check;
        private final String rules;
        private final String action;

        Row(String check, String rules, String action) {
            this.check = check;
            this.rules = rules;
            this.action = action;
        }
    }

    private enum Column {
        ALONE(""),
        CHAOS("chaos: {kinds: [crash, pause], faults: 3, for: 1s..2s, from: 2s, to: 15s}, "),
        STORM("chaos: {storm: true, from: 2s, to: 15s}, "),
        WHEN("faults: [{when: {prints: round 2, node: p2}, for: 1s, crash: p2}], "),
        RESTART("faults: [{at: 5s, for: 3s, crash: p}], "),
        RETRY(""),
        LONG_LINE("");

        private final String faults;

        Column(String faults) {
            this.faults = faults;
        }
    }

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsPython() {
        ScriptedNodes.assumePython();
    }

    static Stream<Arguments> cells() {
        return Stream.of(Row.values())
                .flatMap(row -> Stream.of(Column.values()).map(column -> Arguments.of(row, column)));
    }

    @ParameterizedTest
    @MethodSource("cells")
    void tellsRightFromWrong(Row row, Column column) throws IOException {
        assertOutcome(Status.PASS, run(row, column, false));
        RunResult wrong = run(row, column, true);
        boolean mayBeExcused = row == Row.NO_LOST_MESSAGE && !column.faults.isEmpty(); // by a crash of the node
        assertTrue(wrong.outcome() == Status.FAIL || (mayBeExcused && wrong.outcome() == Status.VACUOUS));
        assertTrue(wrong.verdicts().get(1).holds(), "the program has raised an exception");
    }

    private RunResult run(Row row, Column column, boolean isWrong) throws IOException {
        String program = PROGRAM.replace("ACTION", row.action)
                .replace("IS_WRONG", isWrong ? "True" : "False")
                .replace("HAS_FAULTS", column.faults.isEmpty() ? "False" : "True")
                .replace("ATTEMPTS", column == Column.RETRY ? "3" : "1");
        return new ScriptedNodes(directory)
                .run(
                        "PADDING = 'x' * " + (column == Column.LONG_LINE ? 20_000 : 0) + "\n" + program,
                        "count: 3, disk: shared, watch: [{line: 'is (x*(.+))', " + row.rules + "}]",
                        column.faults + "expect: [{" + row.check + "}]");
    }
}
