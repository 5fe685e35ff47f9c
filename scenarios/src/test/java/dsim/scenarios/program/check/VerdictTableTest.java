package dsim.scenarios.program.check;

import static dsim.scenarios.testkit.ScriptedNodes.assertOutcome;
import static org.assertj.core.api.Assertions.assertThat;

import dsim.document.Status;
import dsim.scenarios.program.process.Transcripts;
import dsim.scenarios.run.RunResult;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each property passes a correct program and no wrong program, together with each feature that it may meet.
/// [Transcripts] explains the tables.
class VerdictTableTest {

    private final Transcripts transcripts;

    VerdictTableTest(@TempDir Path directory) {
        transcripts = new Transcripts(directory);
    }

    /// A property with its rules.
    enum Row {
        AGREEMENT("always: agreement", "decide: $1"),
        SAME_ORDER("always: same-order", "deliver: $1"),
        EXACTLY_ONCE("finally: exactly-once", "deliver: $1"),
        NO_LOST_MESSAGE("finally: exactly-once", "deliver: $1"),
        SAME_STATE("finally: same-state", "state: $1"),
        UNIQUE("always: unique", "unique: $1"),
        LEADER_AGREED("finally: leader-agreed", "leader: $2"),
        AT_MOST_ONE_LEADER("always: at-most-one-leader", "leader: $2"),
        ONE_LEADER_PER_TERM("always: one-leader-per-term", "leader: self, term: $1"),
        MUTUAL_EXCLUSION("always: mutual-exclusion", "acquire: $2}, {line: 'was x*(.+)', release: $1"),
        LINEARIZABLE(
                "linearizable: register",
                "end: $1}, {line: 'put (.+)', begin: put, value: $1}, {line: get, begin: get}, {line: not the leader, fail: true"),
        PRINTS("eventually: {prints: is x*fine, each: p}, after: calm", "show: $2"),
        NEVER_PRINTS("always: {never-prints: '[Tt]rue'}", "show: $2");

        final String expect;
        final String watch;

        Row(String check, String rules) {
            this.expect = "expect: [{" + check + "}]";
            this.watch = "watch: [{line: 'is (x*(.+))', " + rules + "}]";
        }
    }

    /// A feature of the scenario or of the program.
    enum Column {
        ALONE(""),
        CHAOS("chaos: {kinds: [crash, pause], faults: 3, for: 1s..2s, from: 2s, to: 15s}, "),
        STORM("chaos: {storm: true, from: 2s, to: 15s}, "),
        WHEN("faults: [{when: {prints: round 2, node: p2}, for: 1s, crash: p2}], "),
        RESTART("faults: [{at: 5s, for: 3s, crash: p}], "),
        RETRY(""),
        SCREEN_AND_LOG(""),
        LOG_FOR_EACH_ROUND(""),
        LONG_LINE("");

        final String faults;

        Column(String faults) {
            this.faults = faults;
        }
    }

    /// The steps of a node in one of eight rounds. A bug shows only in the last round of one node.
    private record Round(Column column, boolean isWrong, int node, int number) {

        String steps(Row row) {
            boolean hasBug = isWrong && number == 7 && node == 2;
            int error = hasBug ? 1 : 0;
            return "@ " + (1 + 3 * number) + " & round " + number + " & > hello"
                    + switch (row) {
                        case AGREEMENT, NEVER_PRINTS -> repeat(hasBug);
                        case SAME_ORDER -> repeat(number + "." + hasBug) + repeat(number + "." + !hasBug);
                        case EXACTLY_ONCE -> ask("send", number) + (hasBug ? say(number) : "");
                        case NO_LOST_MESSAGE -> hasBug ? "" : ask("send", number);
                        case SAME_STATE -> repeat(hasBug ? 0 : number);
                        case UNIQUE -> ask("next", node + "." + (hasBug ? 0 : number));
                        case LEADER_AGREED -> repeat(hasBug ? 1 : 3);
                        case AT_MOST_ONE_LEADER -> repeat(3 - error);
                        case ONE_LEADER_PER_TERM -> repeat(3 * number + node - error);
                        case MUTUAL_EXCLUSION ->
                            (hasBug ? " & nap 0.1" : " & lock") + repeat("held") + " & nap 0.3"
                                    + print("was " + padded("held")) + " & unlock";
                        case LINEARIZABLE ->
                            ask("put " + padded(node + "." + number), "ok") + ask("get", node + "." + (number - error));
                        case PRINTS -> repeat(isWrong && (number > 0 || column.faults.isEmpty()) ? "stuck" : "fine");
                    };
        }

        private int attempts() {
            return column == Column.RETRY ? 3 : 1;
        }

        private String repeat(Object value) {
            return say(value).repeat(attempts());
        }

        private String ask(String request, Object answer) {
            String send = " & > " + request;
            return print(request) + send + (print("not the leader") + send).repeat(attempts() - 1) + say(answer);
        }

        private String say(Object value) {
            return print("is " + padded(value));
        }

        private String padded(Object value) {
            return "x".repeat(column == Column.LONG_LINE ? 20_000 : 0) + value;
        }

        private String print(String line) {
            return switch (column) {
                case SCREEN_AND_LOG -> " & " + line + " & all.log INFO " + line;
                case LOG_FOR_EACH_ROUND -> " & " + number + ".log " + line;
                default -> " & " + line;
            };
        }
    }

    static Stream<Arguments> cells() {
        return Stream.of(Row.values())
                .flatMap(row -> Stream.of(Column.values()).map(column -> Arguments.of(row, column)));
    }

    @ParameterizedTest
    @MethodSource("cells")
    @Tag("proof")
    void tellsRightFromWrong(Row row, Column column) throws IOException {
        assertOutcome(Status.PASS, run(row, column, false));
        assertFound(row, column, run(row, column, true));
    }

    static void assertFound(Row row, Column column, RunResult wrong) {
        boolean mayBeExcused = row == Row.NO_LOST_MESSAGE && !column.faults.isEmpty(); // by a crash of the node
        assertThat(wrong.outcome()).isIn(Status.FAIL, mayBeExcused ? Status.VACUOUS : Status.FAIL);
        assertThat(wrong.verdicts().get(1).holds()).as("no exception").isTrue();
    }

    private RunResult run(Row row, Column column, boolean isWrong) throws IOException {
        String transcript = IntStream.rangeClosed(1, 3)
                .mapToObj(node -> IntStream.range(0, 8)
                        .mapToObj(number -> new Round(column, isWrong, node, number).steps(row))
                        .collect(Collectors.joining(" & ")))
                .collect(Collectors.joining(" / "));
        return transcripts.run(transcript, row.watch, column.faults + row.expect);
    }
}
