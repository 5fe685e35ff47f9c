package dsim.scenarios.run.trail;

import com.google.common.collect.ImmutableList;
import dsim.check.Verdict;
import dsim.fault.FaultReport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// The result of rerunning a failed or vacuous run with fewer disturbances.
///
/// @param check the failed or untested check; empty if the run is vacuous only because a fault had no effect
/// @param passesAtNanos the planned end of a shortened run, if the check has passed there. Nothing else is then
///     suspected
/// @param enough the disturbances with which a rerun had the same outcome; empty if the search had no result
/// @param others the remaining suspects
/// @param otherVerdict the check's verdict in that rerun, if the check has failed for other nodes there, or was
///     untested for another reason
/// @param needsLatency whether the check has passed with the same causes and the latency of the shipped scenario
/// @param brokenAssumption a declared assumption that one of the causes breaks
public record Causes(
        Optional<Verdict> check,
        OptionalLong passesAtNanos,
        Optional<ImmutableList<Disturbance>> enough,
        ImmutableList<Disturbance> others,
        Optional<Verdict> otherVerdict,
        boolean needsLatency,
        Optional<Assumption> brokenAssumption,
        int reruns) {

    /// What an algorithm assumes, as a clause such as `no message is lost`.
    public record Assumption(String algorithm, String clause) {}

    /// The causes, followed by the planned faults that have begun.
    public List<Disturbance> with(List<FaultReport.Line> planned) {
        Stream<Disturbance> begun = planned.stream()
                .filter(line -> line.armedAtNanos().isPresent() && !line.entry().isRandom())
                .map(Disturbance.OfFault::new);
        return Stream.concat(enough.orElse(ImmutableList.of()).stream(), begun)
                .distinct()
                .toList();
    }
}
