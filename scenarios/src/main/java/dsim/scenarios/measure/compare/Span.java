package dsim.scenarios.measure.compare;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.Optional;

/// The time that the numbers of a run cover. Many numbers grow with time, so only runs of the same span can be
/// compared.
public record Span(long nanos) {

    /// Reports and the models of live runs round the end of a run to a millisecond.
    private static final long ROUNDING_NANOS = 1_000_000;

    public static Span of(RunResult run) {
        return new Span(run.virtualNanos());
    }

    /// Runs an unchanged scenario for the comparison with a changed run: to its own end, or to the changed run's end if
    /// that is later.
    public static RunResult runBeside(RunResult changed, Scenario unchanged, TraceSink listener) {
        RunResult whole = ScenarioRun.evaluate(unchanged, listener);
        return of(whole).covers(changed)
                ? whole
                : ScenarioRun.evaluate(unchanged.until(Duration.ofNanos(changed.virtualNanos())), listener);
    }

    /// Whether this span lasts at least as long as a run.
    boolean covers(RunResult run) {
        return nanos >= run.virtualNanos() - ROUNDING_NANOS;
    }

    boolean isLike(Span other) {
        return Math.abs(nanos - other.nanos) <= ROUNDING_NANOS;
    }

    /// Says which time the numbers of two runs cover, as the end of a heading.
    public String beside(Span other) {
        return isLike(other)
                ? "over the same " + RunText.time(other.nanos)
                : "over different times, " + RunText.time(nanos) + " and " + RunText.time(other.nanos);
    }

    /// A sentence for the answer if two spans differ. JSON has the answer, but no headings.
    Optional<String> warning(Span other) {
        return isLike(other)
                ? Optional.empty()
                : Optional.of("The numbers cover different times: " + RunText.time(nanos) + " and "
                        + RunText.time(other.nanos) + ".");
    }
}
