package dsim.scenarios.compare;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.Optional;

/** The time that the numbers of a run cover. Many numbers grow with time, so only runs of the same span can be compared. */
public record Span(long nanos) {

    /** Reports and the models of live runs round the end of a run to a millisecond. */
    private static final long ROUNDING_NANOS = 1_000_000;

    public static Span of(RunResult run) {
        return new Span(run.virtualNanos());
    }

    /** Runs an unchanged scenario for the comparison with a changed run. */
    public static RunResult runBeside(RunResult changed, Scenario unchanged, TraceSink listener) {
        return Optional.of(unchanged)
                .filter(any -> endsByItself(changed))
                .map(whole -> ScenarioRun.evaluate(whole, listener))
                .filter(whole -> of(whole).suits(changed))
                .orElseGet(() ->
                        ScenarioRun.evaluate(unchanged.until(Duration.ofNanos(changed.virtualNanos())), listener));
    }

    /** Whether a run of this span needs no other end. If the changed run has simply finished its work sooner, cutting the slower run would hide its cost. */
    boolean suits(RunResult changed) {
        return isLike(of(changed)) || endsByItself(changed) && nanos > changed.virtualNanos();
    }

    private static boolean endsByItself(RunResult run) {
        return run.scenario().stop().at().isEmpty();
    }

    private boolean isLike(Span other) {
        return Math.abs(nanos - other.nanos) <= ROUNDING_NANOS;
    }

    /** Says which time the numbers of two runs cover, as the end of a heading. */
    public String beside(Span other) {
        return isLike(other)
                ? "over the same " + RunReport.time(other.nanos)
                : "over different times, " + RunReport.time(nanos) + " and " + RunReport.time(other.nanos);
    }

    /** A sentence for the answer if two spans differ. JSON has the answer, but no headings. */
    Optional<String> warning(Span other) {
        return isLike(other)
                ? Optional.empty()
                : Optional.of("The numbers cover different times: " + RunReport.time(nanos) + " and "
                        + RunReport.time(other.nanos) + ".");
    }
}
