package dsim.scenarios.measure.election;

import com.google.common.base.Verify;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.check.Doubt;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.check.FirstId;
import dsim.scenarios.run.RunResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A run with the count of its whole election. The scenario first runs as it is written, because its checks apply only
/// to that run. If the election is not over when the run ends or the leader returns, the scenario runs again, for
/// longer and without that return.
///
/// @param asWritten the result of the unchanged scenario
/// @param abort the exception or limit that has cut the count short
/// @param hasRecognizedMessage whether the nodes have sent any election message, even outside the counted period
/// @param adviceOnTypes names the types of messages that were not recognized
record CountedRun(
        RunResult asWritten,
        ElectionCount count,
        Optional<String> abort,
        boolean hasRecognizedMessage,
        Optional<String> adviceOnTypes) {

    /// Runs a scenario.
    ///
    /// @param awaitsCrash false to count the whole run even if a leader crashes
    static CountedRun of(Scenario scenario, boolean awaitsCrash, CostStudy.Simulator simulator) {
        ElectionCounter counter = new ElectionCounter(scenario, awaitsCrash, Optional.empty());
        RunResult run = simulator.run(scenario, counter.sinks());
        CountedRun first = of(run, run, counter);
        if (first.count.isFinished() || first.abort.isPresent() || (awaitsCrash && !first.count.hasLeaderCrashed())) {
            return first;
        }
        Duration end = Duration.ofNanos(run.virtualNanos());
        Duration limit = Comparators.max(end, scenario.stop().latest().orElse(end))
                .plus(Electors.of(scenario).overtime());
        Scenario longer = scenario.until(limit);
        RunResult last = run;
        do {
            if (counter.returnOfLeader().isPresent()) {
                longer = longer.withFaults(without(counter.returnOfLeader().get(), last.ledger()));
            }
            counter = new ElectionCounter(longer, awaitsCrash, Optional.of(end));
            last = simulator.run(longer, counter.sinks());
        } while (counter.returnOfLeader().isPresent());
        CountedRun whole = of(run, last, counter);
        return new CountedRun(
                run,
                awaitsCrash ? whole.count : withoutCrash(first.count, whole.count),
                whole.abort,
                first.hasRecognizedMessage || whole.hasRecognizedMessage,
                whole.adviceOnTypes);
    }

    private static CountedRun of(RunResult asWritten, RunResult counted, ElectionCounter counter) {
        ElectionCount count = counter.result(counted.virtualNanos());
        Optional<String> abort = counter.hasEnded() ? Optional.empty() : Trial.abortOf(counted);
        return new CountedRun(asWritten, count, abort, counter.hasRecognizedMessage(), counter.adviceOnTypes());
    }

    /// Why dsim cannot tell which node leads.
    Optional<Doubt> doubtAboutLeader() {
        return asWritten.doubts().withholding(List.of(FirstId.Evidence.IDS));
    }

    /// The count of the written run stands, unless the election has needed the longer run to finish.
    private static ElectionCount withoutCrash(ElectionCount written, ElectionCount longer) {
        boolean isWhole =
                written.messages() == longer.messages() && written.objection().isEmpty();
        return longer.isFinished() && !isWhole ? longer : written.endingAs(longer.ending());
    }

    /// The faults of a run without the leader's restart. Other nodes that the same fault has restarted still return.
    private static FaultSchedule without(ElectionCounter.Return restart, FaultReport faults) {
        ImmutableList.Builder<FaultSchedule.Entry> kept = ImmutableList.builder();
        for (FaultReport.Line line : faults.lines()) {
            FaultSchedule.Entry entry = line.entry();
            if (!causes(line, restart)) {
                kept.add(entry);
                continue;
            }
            if (entry.fault().kind().takesDown()) {
                kept.add(entry.withLasting(Optional.empty()));
            }
            ImmutableList<Address> others =
                    ImmutableList.copyOf(Iterables.filter(line.nodes(), node -> !node.equals(restart.leader())));
            if (!others.isEmpty()) {
                kept.add(new FaultSchedule.Entry(
                        restart.at(),
                        Optional.empty(),
                        new Fault.Restart(
                                new Target.Nodes(others), !entry.fault().erasesState()),
                        true,
                        "restart"));
            }
        }
        Verify.verify(faults.lines().stream().anyMatch(line -> causes(line, restart)), "no fault explains %s", restart);
        return new FaultSchedule(kept.build());
    }

    private static boolean causes(FaultReport.Line line, ElectionCounter.Return restart) {
        FaultKind kind = line.entry().fault().kind();
        Optional<Duration> downtime = kind.takesDown() ? line.entry().lasting() : Optional.empty();
        Optional<Duration> delay = kind.undoes(FaultKind.CRASH) ? Optional.of(Duration.ZERO) : downtime;
        return line.nodes().contains(restart.leader())
                && delay.equals(
                        Optional.of(restart.at().minusNanos(line.armedAtNanos().orElseThrow())));
    }
}
