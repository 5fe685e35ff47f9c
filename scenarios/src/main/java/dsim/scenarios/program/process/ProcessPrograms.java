package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithms.pickle.PythonText;
import dsim.check.Doubt;
import dsim.fault.FaultReport;
import dsim.node.Behaviour;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Debugger;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Programs;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.program.Variation;
import dsim.sim.socket.Host;
import dsim.sim.socket.Machine;
import dsim.sim.socket.Program;
import dsim.sim.socket.ProgramException;
import dsim.trace.Payload;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The programs of one run, as the rest of dsim sees them.
public final class ProcessPrograms implements Programs {

    /// The entry in `META-INF/services`.
    public static final class Provider implements Programs.Provider {

        @Override
        public Programs open(Scenario scenario) {
            return new ProcessPrograms(scenario, (launcher, nodes) -> launcher.open(scenario.seed(), nodes));
        }
    }

    private final Scenario scenario;
    private final ImmutableList<ProgramNode> nodes;
    private final RunState run;

    /// Any node's sockets lead to what all nodes share.
    private Optional<Host> host = Optional.empty();

    ProcessPrograms(Scenario scenario, RunState.Opener opener) {
        this.scenario = scenario;
        this.nodes = ProgramNode.all(scenario);
        this.run = new RunState(
                scenario.seed(), nodes, opener, NamedTypes.in(scenario), new Traffic(nodes, Checker.isIn(scenario)));
    }

    @Override
    public ImmutableMap<Address, Function<Machine, Program>> starters(
            List<StepListener> listeners, Optional<Debugger> debugger) {
        debugger.ifPresent(run::debugWith);
        return nodes.stream()
                .collect(ImmutableMap.toImmutableMap(
                        node -> Group.address(node.name()), node -> starter(node, listeners)));
    }

    @Override
    public TraceSink traffic() {
        return run.traffic();
    }

    private Function<Machine, Program> starter(ProgramNode node, List<StepListener> listeners) {
        Function<Machine, Program> factory = run.factory(node, listeners);
        return machine -> {
            host = Optional.of(machine.host());
            return factory.apply(machine);
        };
    }

    @Override
    public Checker.Result check(Checker<?> checker, List<Checker.Line> lines, FaultReport faults) {
        try {
            Map<String, Object> disks = new LinkedHashMap<>();
            for (ProgramNode node : nodes) {
                disks.put(
                        node.name(),
                        ImmutableMap.of(
                                "command",
                                node.commandLine(),
                                "disk",
                                run.latestDisk(node).toString(),
                                "cwd",
                                node.launcher().cwd(node).toString()));
            }
            Path directory = run.newDirectory();
            try {
                return Services.CHECKERS.call(
                        checker, directory, lines, run.traffic().all(), faults, disks);
            } finally {
                requireNoShortage(); // before the checker's files make room
                Directories.remove(directory);
            }
        } catch (IOException e) {
            throw new ProgramException("the checker " + checker.file() + " cannot be started: " + e.getMessage(), e);
        }
    }

    @Override
    public void requireNoShortage() {
        run.shortages().requireNone();
    }

    @Override
    public void requireRoom() {
        run.shortages().requireRoom();
    }

    @Override
    public List<Doubt> doubts() {
        List<Doubt> gaps =
                edition().has(Behaviour.GAPS_IN_EVIDENCE) ? run.gaps().all() : List.of();
        return ImmutableList.copyOf(Iterables.concat(run.unfilledPorts().doubts(), gaps));
    }

    /// The earliest edition of the groups.
    private ProgramSettings.Edition edition() {
        return nodes.stream()
                .map(node -> node.config().edition())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    @Override
    public Findings findings() {
        ImmutableList<String> idle = run.idleRules().warnings();
        ImmutableList.Builder<String> warnings =
                ImmutableList.<String>builder().addAll(idle).addAll(run.warnings());
        host.ifPresent(any -> warnings.addAll(any.strayDatagrams()));
        ImmutableList<Path> unhashed = run.unhashedFiles(scenario);
        int count = unhashed.size();
        if (count > 0) {
            warnings.add("the programs read " + unhashed.getFirst().getFileName()
                    + (count > 1 ? " and " + (count - 1) + " more" : "")
                    + ", of which records have no hash, so 'replay' cannot name an edit");
        }
        ProgramSettings.Edition edition = edition();
        int unmatched = edition.has(Behaviour.OPTIONAL_RULES)
                ? run.idleRules().indispensable()
                : run.idleRules().count();
        return new Findings(
                warnings.build(),
                idle,
                run.lockWaits(),
                run.ignored(),
                host.map(Host::earlyDatagrams).orElse(ImmutableList.of()),
                ImmutableMap.copyOf(Maps.filterValues(
                        ImmutableMap.of(RunState.UNHASHED, count, UNMATCHED_RULES, unmatched), each -> each > 0)),
                Stream.of(Variation.values())
                        .filter(variation -> nodes.stream().anyMatch(node -> variation.concerns(node.config())))
                        .filter(variation ->
                                nodes.stream().noneMatch(node -> node.config().varies(variation)))
                        .collect(ImmutableList.toImmutableList()),
                run.relevant(),
                edition);
    }

    @Override
    public void close() {
        run.close();
    }

    @Override
    public List<Payload> writesEndingIn(Payload message) {
        return run.traffic().writesEndingIn(message);
    }

    @Override
    public String cwd(String name) {
        ProgramNode node = nodes.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        try {
            return Path.of(node.config().folder())
                    .toRealPath()
                    .relativize(node.launcher().cwd(node))
                    .toString();

        } catch (IOException e) {
            throw new ProgramException("the working directory of " + name + " is gone: " + e.getMessage(), e);
        }
    }

    @Override
    public String wholeText(Payload message) {
        String shown = message.text();
        if (!shown.endsWith("...")) {
            return shown;
        }
        String whole = PythonText.line(
                Content.withWholePickles(message.bytes().toByteArray()).text().strip());
        // The bytes of a message that the program has described, as with gRPC, give another text.
        int start = whole.indexOf(shown.substring(0, shown.length() / 2));
        return start < 0 ? shown : whole.substring(start);
    }
}
