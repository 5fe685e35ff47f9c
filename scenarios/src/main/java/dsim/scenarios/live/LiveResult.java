package dsim.scenarios.live;

import dsim.live.LiveSummary;
import dsim.scenarios.run.RunResult;
import java.util.Optional;

/**
 * The result of a live run.
 *
 * @param run the result with the checks and metrics of a simulated run; times are monotonic time since the run began
 * @param end why the run ended
 * @param findings what the host has noticed; empty if a recording is truncated, or older than release 0.10.0
 */
public record LiveResult(RunResult run, LiveSummary end, Optional<HostFindings> findings) {}
