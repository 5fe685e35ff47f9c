package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Doubt;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Scenario;
import dsim.sim.socket.Machine;
import dsim.sim.socket.Program;
import dsim.trace.Payload;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;

/// The programs of one run. This is the only way from a run to a process.
public interface Programs extends Doubt.Source, AutoCloseable {

    /// The check that every scenario with programs has.
    String NO_EXCEPTION = "no-exception";

    /// The metric that counts the rules which have matched nothing, and whose kind of fact no other rule has given.
    String UNMATCHED_RULES = "rules.unmatched";

    /// The support for a language, which [ServiceLoader] finds.
    interface Provider {

        /// Implements [Programs#open].
        Programs open(Scenario scenario);
    }

    /// The warnings and counts that the programs add to the result of their run.
    ///
    /// @param lockWaits a sentence on the threads that waited for a lock at the end, which may explain a failure
    /// @param ignored the settings of the programs that dsim has not simulated, which may also explain a failure
    /// @param earlyDatagrams warnings of datagrams that were sent before their port was bound, for a run that does not
    ///     pass
    /// @param counts further metrics by name
    /// @param fixed what no group has varied
    /// @param relevant the variations that could have changed this run
    /// @param idleRules the warnings, among all, that are about rules of `watch` without a match
    /// @param edition the earliest one of the groups
    record Findings(
            ImmutableList<String> warnings,
            ImmutableList<String> idleRules,

            Optional<String> lockWaits,
            ImmutableList<String> ignored,
            ImmutableList<String> earlyDatagrams,
            ImmutableMap<String, Integer> counts,
            ImmutableList<Variation> fixed,
            ImmutableSet<Variation> relevant,
            ProgramSettings.Edition edition) {

        /// These findings for a run that was cut short, so that a rule without a match may still be right.
        public Findings withoutIdleRules() {
            return new Findings(
                    warnings.stream()
                            .filter(warning -> !idleRules.contains(warning))
                            .collect(ImmutableList.toImmutableList()),
                    ImmutableList.of(),
                    lockWaits,
                    ignored,
                    earlyDatagrams,
                    counts,
                    fixed,
                    relevant,
                    edition);
        }
    }

    /// Prepares the programs of a scenario.
    ///
    /// @throws dsim.sim.socket.ProgramException if their interpreter cannot be started
    static Programs open(Scenario scenario) {
        return ServiceLoader.load(Provider.class, Programs.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .open(scenario);
    }

    /// For each node with a program, the function that starts the program.
    ImmutableMap<Address, Function<Machine, Program>> starters(
            List<StepListener> listeners, Optional<Debugger> debugger);

    /// The sink through which rules and checkers see the messages.
    TraceSink traffic();

    /// The text of a message, including the end that [Payload#text] leaves out, as far as its bytes can be read.
    String wholeText(Payload message);

    /// The writes of a program that end in a message: none in the first part of a split write, and the whole write in
    /// its rest.
    List<Payload> writesEndingIn(Payload message);

    /// The working directory of a node, relative to the folder of its group.
    String cwd(String node);

    /// Calls a checker after the run.
    ///
    /// @throws dsim.sim.socket.ProgramException if the checker itself fails
    Checker.Result check(Checker<?> checker, List<Checker.Line> lines, FaultReport faults);

    /// Throws a [DisturbedException] if the real machine has had a [Shortage] during the run. Call it after the
    /// processes have ended.
    void requireNoShortage();

    /// Throws a [DisturbedException] if the real disk is almost full, or takes no further file. Call it before you
    /// accept a run that has not passed, since a program may have caught the error of the disk.
    void requireRoom();

    /// Called after the run.
    Findings findings();

    /// Removes the files of the nodes.
    @Override
    void close();
}
