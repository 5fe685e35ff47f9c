package dsim.scenarios.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.MessageFile;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.scenarios.live.judge.UntestedChecks;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;

/// A run in the simulator in which one node receives the messages of a file.
public final class OfflineRun {

    private OfflineRun() {}

    /// The setting of the node's group that aligns its clock with the times of the file, such as `clock.offset=-5s`.
    public static String clock(MessageFile<?> file) {
        return "clock.offset="
                + Duration.between(TraceEvent.EPOCH, file.origin()).toNanos() + "ns";
    }

    /// Runs a scenario.
    ///
    /// @param node the node that receives the messages
    public static <M> RunResult of(
            Scenario scenario, Address node, MessageFile<M> file, LiveObserver observer, TraceSink... sinks) {
        ImmutableList<PlannedAction> messages = file.arrivals().stream()
                .map(arrival -> new PlannedAction(
                        Duration.between(file.origin(), arrival.at()), arrival.message(), ImmutableList.of(node)))
                .collect(ImmutableList.toImmutableList());
        RunResult run = UntestedChecks.excuseAll(new SimulatedRun(scenario.withWorkload(messages), sinks)
                .listener(observer)
                .explain());
        if (observer instanceof AdvisingObserver adviser) {
            adviser.onUnreadEntries(file.malformed());
            return run.doubting(adviser.doubts());
        }
        return run;
    }
}
