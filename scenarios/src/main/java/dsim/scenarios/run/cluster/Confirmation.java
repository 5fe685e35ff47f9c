package dsim.scenarios.run.cluster;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.seeds.RunExecutor.JudgedRun;
import dsim.scenarios.run.seeds.RunExecutor.Trial;
import dsim.scenarios.run.seeds.RunOutcome;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceSink;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/// Repeats the first failure of a cluster on this machine. A program can notice where it runs, for example by listing
/// its folder. That could hide a failure too, so for programs the first run with each outcome is repeated.
final class Confirmation {

    private final TraceSink interruption;
    private final Set<RunOutcome> confirmed = EnumSet.noneOf(RunOutcome.class);
    private String refusal = "";

    Confirmation(TraceSink interruption) {
        this.interruption = interruption;
    }

    /// Whether a run of the cluster may be stored; false if its repetition was interrupted. Other batches wait here
    /// meanwhile.
    ///
    /// @throws ProgramException if this run, or an earlier one, is different on this machine
    synchronized boolean accepts(Scenario scenario, Trial<?> trial, JudgedRun remote) {
        boolean isInDoubt = remote.countsAs() == RunOutcome.FAIL || scenario.hasPrograms();
        if (refusal.isEmpty() && isInDoubt && !confirmed.contains(remote.countsAs())) {
            Optional<JudgedRun> local = trial.run(scenario, interruption).map(JudgedRun.class::cast);
            if (local.isEmpty()) {
                return false;
            } else if (local.get().digest().equals(remote.digest())
                    && local.get().countsAs() == remote.countsAs()) {
                confirmed.add(remote.countsAs());
            } else {
                refusal =
                        "seed " + scenario.seed() + " runs differently on the cluster than on this machine, so there is"
                                + " no verdict. A worker gets only the files that a record hashes. If a program lists its folder,"
                                + " name the files in the command line of its group; otherwise run without --on";
            }
        }
        if (!refusal.isEmpty()) {
            throw new ProgramException(refusal);
        }
        return true;
    }
}
