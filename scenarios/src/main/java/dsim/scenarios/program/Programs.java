package dsim.scenarios.program;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.scenarios.model.Scenario;
import dsim.sim.socket.Machine;
import dsim.sim.socket.Program;
import dsim.sim.socket.ProgramException;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Function;

/** The programs of one run. This is the only way from a run to a process. */
public interface Programs extends AutoCloseable {

    /** The check that every scenario with programs has. */
    String NO_EXCEPTION = "no-exception";

    /** The metric that counts the rules which have matched no line, if there are any. */
    String UNMATCHED_RULES = "rules.unmatched";

    /** The support for a language, which {@link ServiceLoader} finds. */
    interface Provider {

        /** As {@link Programs#open}. */
        Programs open(Scenario scenario);
    }

    /**
     * What the programs add to the result of their run.
     *
     * @param counts further metrics by name
     * @param fixed what no group has varied
     */
    record Findings(
            ImmutableList<String> warnings, ImmutableMap<String, Integer> counts, ImmutableList<Variation> fixed) {}

    /**
     * Prepares the programs of a scenario.
     *
     * @throws ProgramException if their interpreter cannot be started
     */
    static Programs open(Scenario scenario) {
        return ServiceLoader.load(Provider.class, Programs.class.getClassLoader())
                .findFirst()
                .orElseThrow()
                .open(scenario);
    }

    /** For each node with a program, what starts it. */
    ImmutableMap<Address, Function<Machine, Program>> starters();

    /**
     * Calls a checker after the run.
     *
     * @return its objection; empty if the run passes
     * @throws ProgramException if the checker itself fails
     */
    Optional<String> check(Checker<?> checker, List<Checker.Line> lines, FaultReport faults);

    /** Called after the run. */
    Findings findings();

    /** Removes the files of the nodes. */
    @Override
    void close();
}
