package dsim.scenarios.hunt;

import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.compile.ExpectationText;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunTimeline;
import dsim.trace.TraceEvent;
import java.io.Serializable;
import java.util.Comparator;
import java.util.Optional;

/**
 * A failed check of a run. Two runs fail alike if the same check fails on the same subject.
 *
 * @param check its name
 * @param subject the node that it is about, and the type or place of an exception; if it is about none, the explanation without numbers,
 *     unless that quotes the lines of a program
 * @param role of that node at that moment, such as {@code leader}; else its group; empty if there is no node
 * @param atNanos when the check failed
 * @param explanation why
 */
public record Failure(String check, String subject, String role, long atNanos, String explanation)
        implements Serializable {

    /** The first check that failed; empty if none did. */
    public static Optional<Failure> of(RunResult result) {
        return result.outcome() == Status.FAIL
                ? result.verdicts().stream()
                        .filter(verdict -> !verdict.holds())
                        .min(Comparator.comparingLong(Verdict::atNanos))
                        .map(verdict -> of(verdict, result))
                : Optional.empty();
    }

    private static Failure of(Verdict verdict, RunResult result) {
        return new Failure(
                verdict.name(),
                subject(verdict, result),
                verdict.node().equals(TraceEvent.noNode()) ? "" : role(verdict.node(), verdict.atNanos(), result),
                verdict.atNanos(),
                RunReport.explanation(verdict));
    }

    private static String subject(Verdict verdict, RunResult result) {
        if (verdict.cause().map(TraceEvent::subject).orElse("") instanceof ProgramObservation.Raised raised) {
            return verdict.node().host() + " " + raised.place();
        }
        boolean quotesLines = verdict.isVerbatim() && !isChecker(verdict.name(), result);
        String node = verdict.node().equals(TraceEvent.noNode())
                ? (quotesLines ? "" : verdict.explanation()).replaceAll("\\S*\\d\\S*", "#")
                : verdict.node().host();
        return node
                + result.thrown()
                        .map(thrown -> " " + thrown.getClass().getSimpleName())
                        .orElse("");
    }

    /** Whether a checker of the user has found this failure in a run. */
    boolean isOfChecker(RunResult result) {
        return isChecker(check, result);
    }

    private static boolean isChecker(String check, RunResult result) {
        return claimNamed(check, result).flatMap(Checker::of).isPresent();
    }

    /** The failed check as the scenario of a run states it; empty for an implicit check, such as {@code no-actor-throws}. */
    Optional<ExpectationSpec> claimIn(RunResult result) {
        return claimNamed(check, result);
    }

    private static Optional<ExpectationSpec> claimNamed(String check, RunResult result) {
        return result.scenario().claims().stream()
                .filter(claim -> ExpectationText.of(claim).equals(check))
                .findFirst();
    }

    private static String role(Address node, long atNanos, RunResult result) {
        return RoleChange.spans(result.roles()).stream()
                .filter(span -> span.node().equals(node) && span.fromNanos() <= atNanos && atNanos <= span.toNanos())
                .map(RunTimeline.Span::state)
                .findFirst()
                .or(() -> result.scenario().groups().stream()
                        .filter(group -> group.addresses().contains(node))
                        .map(Group::name)
                        .findFirst())
                .orElse("");
    }

    /** Finds this failure in another run; empty if that run does not have it. */
    Optional<Failure> in(RunResult other) {
        return other.verdicts().stream()
                .filter(verdict -> !verdict.holds()
                        && verdict.name().equals(check)
                        && subject(verdict, other).equals(subject))
                .findFirst()
                .map(verdict -> of(verdict, other));
    }
}
