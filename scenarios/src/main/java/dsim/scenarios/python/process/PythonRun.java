package dsim.scenarios.python.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.python.PythonConfig;
import dsim.scenarios.python.WatchRule;
import dsim.sim.socket.Machine;
import dsim.sim.socket.Program;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** What the programs of one run share: the fork server, their disks, and the warnings. */
public final class PythonRun implements AutoCloseable {

    /** The metric that counts {@link #unhashedFiles}, if there are any. Such a run is never reused. */
    public static final String UNHASHED = "files.unhashed";

    private static final int WARNINGS_MAX = 20;
    private static final int NAMES_MAX = 5;

    private record Rule(String group, WatchRule rule) {}

    private final ForkServer server;
    private final Path directory;

    /** The nodes that each warning is about. */
    private final Map<String, Set<String>> warnings = new LinkedHashMap<>();

    private final Set<Rule> unmatched = new LinkedHashSet<>();
    private final Map<String, Duration> firstStarts = new HashMap<>();
    private final Set<Path> read = new LinkedHashSet<>();

    /**
     * Prepares a run.
     *
     * @throws ProgramException if Python cannot be started
     */
    public PythonRun(Seed seed) {
        try {
            this.server = Interpreter.server(seed);
            this.directory = server.newDirectory();
            Files.createDirectory(stacks());
        } catch (IOException e) {
            throw new ProgramException("Python cannot be started: " + e.getMessage(), e);
        }
    }

    /** Starts the program of a node, at each start of the node. */
    public Function<Machine, Program> factory(PythonNode node) {
        node.config().watch().forEach(rule -> unmatched.add(new Rule(node.group(), rule)));
        return machine -> {
            try {
                return new PythonProgram(this, node, machine);
            } catch (IOException e) {
                throw new ProgramException("the program of " + node.name() + " cannot be started: " + e, e);
            }
        };
    }

    ForkServer server() {
        return server;
    }

    Path disk(PythonNode node, int disksLost) throws IOException {
        boolean isShared = node.config().disk() == PythonConfig.Disk.SHARED;
        return Files.createDirectories(directory.resolve(isShared ? "shared" : node.name() + "." + disksLost));
    }

    /** The directory in which a process writes its stacks, to a file that is named by its id. */
    Path stacks() {
        return directory.resolve("stacks");
    }

    /** How far the monotonic clock of a node has advanced from its first start to the present one. */
    Duration sinceFirstStart(PythonNode node, Machine machine) {
        return machine.startedAt().minus(firstStarts.computeIfAbsent(node.name(), any -> machine.startedAt()));
    }

    void warn(PythonNode node, String text) {
        if (warnings.size() < WARNINGS_MAX || warnings.containsKey(text)) {
            warnings.computeIfAbsent(text, any -> new LinkedHashSet<>()).add(node.name());
        }
    }

    void onRead(Path file) {
        read.add(file);
    }

    /** The user's files that the programs have read, but that their {@link ProgramVersion} does not cover. */
    public ImmutableList<Path> unhashedFiles(Scenario scenario) {
        if (read.isEmpty()) {
            return ImmutableList.of();
        }
        Set<Path> hashed = ImmutableSet.copyOf(ProgramVersion.filesOf(scenario).values());
        return ImmutableList.copyOf(Sets.difference(read, hashed));
    }

    void onMatch(PythonNode node, WatchRule rule) {
        unmatched.remove(new Rule(node.group(), rule));
    }

    /** Whether a rule of {@code watch:} has matched no line, so that checks may have passed for lack of facts. */
    public boolean hasIdleRule() {
        return !unmatched.isEmpty();
    }

    public ImmutableList<String> warnings() {
        ImmutableList.Builder<String> all = ImmutableList.builder();
        unmatched.forEach(
                each -> all.add("the watch rule '" + each.rule.line() + "' matched no line of group " + each.group));
        warnings.forEach((text, nodes) -> all.add(String.join(", ", Iterables.limit(nodes, NAMES_MAX))
                + (nodes.size() > NAMES_MAX ? " and " + (nodes.size() - NAMES_MAX) + " more" : "") + ": " + text));
        return all.build();
    }

    @Override
    public void close() {
        ForkServer.remove(directory);
    }
}
