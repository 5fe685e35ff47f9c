package dsim.scenarios.live.judge;

import dsim.live.LiveSummary;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.judge.Ending;
import java.util.Optional;

/// The result of a live run.
///
/// @param run the checks and metrics, as for a simulated run; times are monotonic time since the run began
/// @param end why the host has stopped
/// @param findings what the host has noticed; empty if a recording is truncated, or older than release 0.10.0
/// @param isolation if the nodes of a `Placement` have called others and heard nobody, sentences that say so and name
///     the likely cause
public record LiveResult(RunResult run, LiveSummary end, Optional<HostFindings> findings, Optional<String> isolation) {

    public Ending ending() {
        return run.ending();
    }
}
