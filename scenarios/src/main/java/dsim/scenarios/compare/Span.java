package dsim.scenarios.compare;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;

/**
 * The virtual time that the numbers of a run cover. Many numbers grow with time, so only runs of the same span can be compared.
 *
 * @param isEndless whether the run stops only when no events are left, so that more time would add nothing
 */
public record Span(long nanos, boolean isEndless) {

    /** Reports and the models of live runs round the end of a run to a millisecond. */
    private static final long ROUNDING_NANOS = 1_000_000;

    /** The span of a simulated run. */
    public static Span of(RunResult run) {
        return of(run.scenario(), run.virtualNanos());
    }

    static Span of(Scenario simulated, long nanos) {
        return new Span(nanos, simulated.stop().at().isEmpty());
    }

    static Span ofLive(RunResult run) {
        return new Span(run.virtualNanos(), false);
    }

    public boolean isLike(Span other) {
        return isEndless && other.isEndless || Math.abs(nanos - other.nanos) <= ROUNDING_NANOS;
    }

    /** Says which time the numbers of two runs cover, as the end of a heading. */
    public String beside(Span other) {
        if (isEndless && other.isEndless) {
            return "until no events are left";
        }
        return isLike(other)
                ? "over the same " + RunReport.time(other.nanos)
                : "over different times, " + RunReport.time(nanos) + " and " + RunReport.time(other.nanos);
    }
}
