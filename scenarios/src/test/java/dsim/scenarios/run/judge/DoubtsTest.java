package dsim.scenarios.run.judge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.election.history.UncountedMessages;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.check.Measurement;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.live.judge.HostFindings;
import dsim.scenarios.live.judge.UnreadMessages;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.program.Gap;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A gap in the evidence leaves only those checks undecided that would have read the missing part.
class DoubtsTest {

    private final Console console;

    DoubtsTest(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("p.py"), "");
        console = Shell.in(directory).console();
    }

    private ExpectationSpec claim(String check) {
        String yaml = """
                stop: {at: 20s}
                nodes:
                  p:
                    python: p.py
                    count: 2
                    watch: [{line: 'add (.*)', link: $1}, {line: get, begin: get}, {line: 'got (.*)', end: $1}]
                expect: [{%s}]
                """.formatted(check);
        return Resolver.forReading(console)
                .scenario("s.yaml", yaml)
                .unchanged()
                .read()
                .orThrow()
                .claims()
                .getFirst();
    }

    private static Doubts gapOfP1(Doubt.Kind kind, Basis fact) {
        return new Doubts(ImmutableList.of(Gap.of("p1", kind, ImmutableSet.of(fact), "has a gap", "Mend it")));
    }

    private static Verdict verdict(boolean holds) {
        return new Verdict("check", holds, 1, 0, TraceEvent.noNode(), "", Optional.empty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        metric: overlay.components, max: 1   | EXIT     | LINK      | true
        metric: overlay.components, max: 1   | MISSING  | BEGIN     | false
        metric: messages.sent, max: 1        | MISSING  | LINK      | false
        linearizable: register               | MISSING  | BEGIN     | true
        linearizable: register               | MISSING  | END       | true
        linearizable: register               | MISSING  | LINK      | false
        always: {never-prints: a}            | MISSING  | LINE_ENDS | true
        always: {never-prints: a, node: p2}  | MISSING  | LINE_ENDS | false
        always: {never-prints: a, node: p2}  | MISSING  | WHOLE_RUN | true
        """)
    void turnsOnlyAPassIntoVacuousAndWarnsBesideAFailure(String check, Doubt.Kind kind, String about, boolean matters) {
        Basis evidence = Enums.getIfPresent(WatchRule.Key.class, about).isPresent()
                ? WatchRule.Key.valueOf(about)
                : Basis.Common.valueOf(about);
        Doubts gaps = gapOfP1(kind, evidence);
        ExpectationSpec claim = claim(check);

        assertEquals(matters, gaps.qualified(claim, verdict(true)).isVacuous());
        assertEquals(verdict(false), gaps.qualified(claim, verdict(false)));
        assertEquals(List.of(), gaps.warnings(List.of(claim), List.of(verdict(true))));
        assertEquals(
                matters ? List.of("p1 has a gap. Mend it") : List.of(),
                gaps.warnings(List.of(claim), List.of(verdict(false))));
    }

    @Test
    void doubtsEvenAFailureIfFactsMayHaveBeenMisread() {
        Doubts gaps = gapOfP1(Doubt.Kind.MISLEADING, WatchRule.Key.END);

        assertTrue(
                gaps.qualified(claim("linearizable: register"), verdict(false)).isVacuous());
    }

    @ParameterizedTest
    @CsvSource({"EXIT, true", "MISSING, false"})
    void takesNoOtherGapForAnExit(Doubt.Kind kind, boolean isVacuous) {
        ExpectationSpec claim = claim("always: {never-prints: a}");

        Verdict verdict = gapOfP1(kind, WatchRule.Key.LINK)
                .afterExits(claim, verdict(true), List.of(claim), _ -> Optional.empty());

        assertEquals(isVacuous, verdict.isVacuous());
    }

    @ParameterizedTest
    @CsvSource({
        "MISSING, LINK, true",
        "MISSING, UNLINK, true",
        "MISLEADING, LINK, true",
        "MISSING, BEGIN, false",
        "EXIT, LINK, false"
    })
    void withholdsANumberAndWithItTheFailureOfItsLimit(Doubt.Kind kind, WatchRule.Key fact, boolean isWithheld) {
        Doubts doubts = gapOfP1(kind, fact);
        ExpectationSpec claim = claim("metric: overlay.components, max: 1");

        Measurement shown = doubts.qualified(claim.limitedMetric().orElseThrow(), Measurement.of(1, 2));

        assertEquals(isWithheld ? OptionalDouble.empty() : OptionalDouble.of(2), shown.value());
        assertEquals(isWithheld, shown.doubt().isPresent());
        assertEquals(isWithheld, doubts.qualified(claim, verdict(false)).isVacuous());
    }

    @ParameterizedTest
    @CsvSource({"max: 20, true, true", "min: 1, true, false", "max: 20, false, false"})
    void letsAProgramThatHasGivenUpMeetNoUpperLimit(String limit, boolean holds, boolean isVacuous) {
        ExpectationSpec claim = claim("metric: messages.sent, " + limit);
        List<ExpectationSpec> claims = List.of(claim, claim("always: no-exception"));

        Verdict verdict = gapOfP1(Doubt.Kind.EXIT, WatchRule.Key.LINK)
                .afterExits(claim, verdict(holds), claims, _ -> Optional.empty());

        assertEquals(isVacuous, verdict.isVacuous());
        assertEquals(holds, verdict.holds());
    }

    /// The check fails at 10 s. The host's findings pass through JSON, as they do for a replay.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        eventually: {prints: a}, within: 3s | 6  | 8  | true
        eventually: {prints: a}, within: 3s | 9  | 16 | true
        eventually: {prints: a}, within: 3s | 5  | 7  | false
        eventually: {prints: a}, within: 3s | 10 | 12 | false
        finally: {prints: a}                | 1  | 2  | true
        always: {never-prints: a}           | 8  | 11 | false
        """)
    void voidsOnlyADeadlineInWhichTheHostStoodStill(String check, long from, long to, boolean isVacuous)
            throws BrokenRecordException {
        long second = 1_000_000_000;
        HostFindings host = new HostFindings(
                Optional.empty(),
                Optional.empty(),
                false,
                Duration.ZERO,
                ImmutableList.of(new Basis.Period(from * second, to * second)),
                UnreadMessages.NONE);
        Doubts doubts =
                new Doubts(ImmutableList.copyOf(HostFindings.parse(JsonReader.object(JsonPrinter.line(host.json())))
                        .doubts()));
        Verdict failure = new Verdict("check", false, 1, 10 * second, TraceEvent.noNode(), "", Optional.empty());

        assertEquals(isVacuous, doubts.qualified(claim(check), failure).isVacuous());
        assertEquals(verdict(true), doubts.qualified(claim(check), verdict(true)));
    }

    @ParameterizedTest
    @CsvSource({"max: 5, false, false", "max: 5, true, true", "min: 5, false, true"})
    void keepsTheFailureOfACountThatIsTooHighAlready(String limit, boolean holds, boolean isVacuous) {
        Verdict verdict = gapOfP1(Doubt.Kind.MISSING, UncountedMessages.Evidence.TYPES)
                .qualified(claim("metric: election.messages, " + limit), verdict(holds));

        assertEquals(isVacuous, verdict.isVacuous());
        assertEquals(isVacuous, verdict.holds());
    }

    /// No number of messages rests on a link, so that doubt must not hide the failure.
    @Test
    void keepsTheFailureOfSuchACountBesideAnUnrelatedDoubt() {
        Doubts doubts = new Doubts(ImmutableList.<Doubt>builder()
                .addAll(gapOfP1(Doubt.Kind.MISSING, UncountedMessages.Evidence.TYPES)
                        .all())
                .addAll(gapOfP1(Doubt.Kind.MISLEADING, WatchRule.Key.LINK).all())
                .build());

        assertFalse(doubts.qualified(claim("metric: election.messages, max: 5"), verdict(false))
                .holds());
    }

    @ParameterizedTest
    @CsvSource({"WHOLE_RUN, PASS, VACUOUS", "WHOLE_RUN, FAIL, FAIL", "LINE_ENDS, PASS, PASS"})
    void letsNoRunPassThatIsWhollyInDoubt(Basis.Common about, Status before, Status after) {
        assertEquals(after, gapOfP1(Doubt.Kind.MISSING, about).qualified(before));
    }

    @ParameterizedTest
    @CsvSource({"goodbye, false", "out of memory, true"})
    void expectsAnExitOnlyAfterALineThatACheckDemands(String lastLine, boolean isVacuous) {
        ExpectationSpec claim = claim("always: {never-prints: a}");
        List<ExpectationSpec> claims = List.of(claim, claim("eventually: {prints: goodbye}"));

        Verdict verdict = gapOfP1(Doubt.Kind.EXIT, WatchRule.Key.LINK)
                .afterExits(claim, verdict(true), claims, _ -> Optional.of(lastLine));

        assertEquals(isVacuous, verdict.isVacuous());
    }
}
