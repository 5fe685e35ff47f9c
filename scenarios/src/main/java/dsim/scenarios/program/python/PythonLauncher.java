package dsim.scenarios.program.python;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.fault.FaultReport;
import dsim.random.Seed;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.model.Start;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.PythonCommand;
import dsim.scenarios.program.process.CheckerLauncher;
import dsim.scenarios.program.process.Directories;
import dsim.scenarios.program.process.Launcher;
import dsim.scenarios.program.process.NodeProcess;
import dsim.scenarios.program.process.ProgramNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;

/// Starts Python programs as children of a fork server, and checkers as ordinary processes.
public final class PythonLauncher implements Launcher, CheckerLauncher {

    @Override
    public Language language() {
        return Language.PYTHON;
    }

    @Override
    public String version() {
        return Interpreter.version();
    }

    @Override
    public SortedSet<Path> files(List<ProgramNode> group, List<String> typed) throws IOException {
        return PythonFiles.of(Lists.transform(group, PythonNode::new), typed);
    }

    @Override
    public Path cwd(ProgramNode node) throws IOException {
        return new PythonNode(node).cwd();
    }

    @Override
    public Session open(Seed seed, List<ProgramNode> nodes) throws IOException {
        HashSeeds hashSeeds = new HashSeeds(seed, nodes);
        Path directory = Interpreter.newDirectory(hashSeeds.shared());
        Path stacks = Files.createDirectory(directory.resolve("stacks"));
        return new Session() {
            @Override
            public Path directory() {
                return directory;
            }

            @Override
            public NodeProcess start(Start start) throws IOException {
                return fork(start, hashSeeds.next(start), stacks);
            }

            @Override
            public String switchScope(ProgramNode node) {
                ImmutableList<String> named = node.config().switches().libraries();
                return named.isEmpty()
                        ? "the program's files, not in libraries"
                        : "the program's files and " + String.join(", ", named) + ", not in other libraries";
            }

            @Override
            public void close() {
                Directories.remove(directory);
                Interpreter.release(directory);
            }
        };
    }

    private static NodeProcess fork(Start start, int hashSeed, Path stacks) throws IOException {
        PythonNode node = new PythonNode(start.node());
        PythonCommand command = PythonCommand.parse(start.commandLine());
        ImmutableMap<String, Object> setup = ImmutableMap.<String, Object>builder()
                .put("script", node.script().map(Path::toString).orElse(""))
                .put("module", command.module())
                .put("arguments", command.arguments())
                .put("environment", command.environment())
                .put("stacks", stacks.toString())
                .putAll(start.setup())
                .buildOrThrow();
        return new ShimProcess(
                Interpreter.server(hashSeed),
                JsonPrinter.line(setup),
                stacks,
                "the Python interpreter of " + start.node().name() + " ("
                        + node.command().file() + ")");
    }

    @Override
    public Checker.Result call(
            Checker<?> checker,
            Path directory,
            List<Checker.Line> lines,
            List<Checker.Sent> messages,
            FaultReport faults,
            Map<String, Object> disks)
            throws IOException {
        return new CheckerProcess(checker, directory).call(lines, messages, faults, disks);
    }
}
