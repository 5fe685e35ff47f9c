package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import dsim.algorithm.MetricDefinition;
import dsim.document.Status;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.python.process.PythonNode;
import dsim.scenarios.python.process.PythonRun;
import dsim.sim.Simulation;
import dsim.sim.socket.Program;
import java.nio.file.Path;
import java.util.OptionalDouble;
import java.util.function.Function;

/** Runs a simulation that has Python programs. The only way from a run to a process; the simulator for browsers leaves it out. */
final class ProgramRun {

    private ProgramRun() {}

    /**
     * Adds the programs to a plan, runs it, and ends all processes.
     *
     * @throws dsim.sim.socket.ProgramException if Python is missing or killed, or a program needs what is not simulated
     */
    static RunResult execute(Scenario scenario, Simulation.Builder plan, Function<Simulation, RunResult> run) {
        try (PythonRun python = new PythonRun(scenario.seed())) {
            PythonNode.all(scenario).forEach(node -> plan.program(Group.address(node.name()), python.factory(node)));
            Simulation simulation = plan.build();
            try {
                return withFindings(run.apply(simulation), python);
            } finally {
                simulation.programs().forEach(Program::close);
            }
        }
    }

    private static RunResult withFindings(RunResult result, PythonRun python) {
        ImmutableSortedMap.Builder<String, Measured> metrics =
                ImmutableSortedMap.<String, Measured>naturalOrder().putAll(result.metrics());
        ImmutableList.Builder<String> warnings = ImmutableList.<String>builder().addAll(python.warnings());
        ImmutableList<Path> unhashed = python.unhashedFiles(result.scenario());
        if (!unhashed.isEmpty()) {
            int count = unhashed.size();
            metrics.put(
                    PythonRun.UNHASHED,
                    new Measured(
                            MetricDefinition.Unit.COUNT, count, OptionalDouble.of(count), false, ImmutableMap.of()));
            warnings.add("the programs read " + unhashed.get(0).getFileName()
                    + (count > 1 ? " and " + (count - 1) + " more" : "")
                    + ", of which records have no hash: 'sweep' reuses no run, and 'replay' cannot name an edit");
        }
        return new RunResult(
                result.scenario(),
                result.outcome() == Status.PASS && python.hasIdleRule() ? Status.VACUOUS : result.outcome(),
                result.digest(),
                result.marks(),
                result.virtualNanos(),
                result.verdicts(),
                result.ledger(),
                metrics.buildOrThrow(),
                result.roles(),
                result.sections(),
                result.theory(),
                warnings.addAll(result.warnings()).build(),
                result.thrown());
    }
}
