package dsim.scenarios.program.check;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;

import dsim.document.Status;
import dsim.scenarios.program.check.VerdictTableTest.Column;
import dsim.scenarios.program.check.VerdictTableTest.Row;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The rows of [VerdictTableTest] with real processes, which retry, print long lines and are crashed at a line.
@Tag("proof")
class VerdictTableIT {

    /// Three nodes act in rounds, and go on where they were after a restart. A bug shows only in the last round of one
    /// node.
    private static final String PROGRAM = """
        PADDING = "x" * 20_000
        ATTEMPTS = 3

        def say(value, word="is"):
            print(word, PADDING + str(value))

        def repeat(value):
            for attempt in range(ATTEMPTS):
                say(value)

        def ask(request, answer):
            print(request)
            for attempt in range(ATTEMPTS):
                if attempt:
                    print("not the leader")
                udp.sendto(request.encode(), ("localhost", 7001 + n % 3))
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

    private static String action(Row row) {
        return switch (row) {
            case AGREEMENT, NEVER_PRINTS -> "repeat(bug)";
            case SAME_ORDER -> "repeat((r, bug)); repeat((r, not bug))";
            case EXACTLY_ONCE -> "ask('send', r); bug and say(r)";
            case NO_LOST_MESSAGE -> "bug or ask('send', r)";
            case SAME_STATE -> "repeat(r - bug)";
            case UNIQUE -> "ask('next', (n, 0 if bug else r))";
            case LEADER_AGREED -> "repeat(1 if bug else 3)";
            case AT_MOST_ONE_LEADER -> "repeat(2 if bug else 3)";
            case ONE_LEADER_PER_TERM -> "repeat(3 * r + n - bug)";
            case MUTUAL_EXCLUSION -> "lock()";
            case LINEARIZABLE -> "ask(f'put {PADDING}{n}.{r}', 'ok'); ask('get', f'{n}.{r - bug}')";
            case PRINTS -> "repeat('stuck' if IS_WRONG and r > 0 else 'fine')";
        };
    }

    @TempDir
    private Path directory;

    @BeforeAll
    static void needsPython() {
        ScriptedNodes.assumePython();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("release")
    void tellsRightFromWrong(Row row) throws IOException {
        assertOutcome(Status.PASS, run(row, false));
        VerdictTableTest.assertFound(row, Column.WHEN, run(row, true));
    }

    private RunResult run(Row row, boolean isWrong) throws IOException {
        String program = PROGRAM.replace("ACTION", action(row)).replace("IS_WRONG", isWrong ? "True" : "False");
        return new ScriptedNodes(directory)
                .run(program, "count: 3, disk: shared, " + row.watch, Column.WHEN.faults + row.expect);
    }
}
