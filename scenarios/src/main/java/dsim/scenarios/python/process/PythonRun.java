package dsim.scenarios.python.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.python.IdleRules;
import dsim.scenarios.python.PythonConfig;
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

    private final Seed seed;
    private final ImmutableSet<String> typesInFaults;
    private final ForkServer server;
    private final Path directory;

    /** The nodes that each warning is about. */
    private final Map<String, Set<String>> warnings = new LinkedHashMap<>();

    private final IdleRules idleRules = new IdleRules();
    private final Map<String, Integer> disksLost = new HashMap<>();
    private final Map<String, Duration> firstStarts = new HashMap<>();
    private final Set<Path> read = new LinkedHashSet<>();
    private int startsWithOwnHash;

    /**
     * Prepares a run.
     *
     * @param typesInFaults the types of the single messages that faults name
     * @throws ProgramException if Python cannot be started
     */
    PythonRun(Seed seed, ImmutableSet<String> typesInFaults) {
        this.seed = seed;
        this.typesInFaults = typesInFaults;
        try {
            this.server = Interpreter.server(seed, 0);
            this.directory = server.newDirectory();
            Files.createDirectory(stacks());
        } catch (IOException e) {
            throw new ProgramException("Python cannot be started: " + e.getMessage(), e);
        }
    }

    /** Starts the program of a node, at each start of the node. */
    public Function<Machine, Program> factory(PythonNode node) {
        idleRules.add(node.group(), node.config());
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

    /** The server for the next process of a node. */
    ForkServer server(PythonNode node) throws IOException {
        return node.config().hash() == PythonConfig.Hash.OWN ? Interpreter.server(seed, startsWithOwnHash++) : server;
    }

    PythonConfig.Writes writes(PythonNode node) {
        return node.config().writes().in(seed);
    }

    MessageNaming naming(PythonNode node) {
        return new MessageNaming(node.config(), typesInFaults);
    }

    IdleRules idleRules() {
        return idleRules;
    }

    Path latestDisk(PythonNode node) throws IOException {
        return disk(node, disksLost.getOrDefault(node.name(), 0));
    }

    Path disk(PythonNode node, int lost) throws IOException {
        disksLost.put(node.name(), lost);
        boolean isShared = node.config().disk() == PythonConfig.Disk.SHARED;
        return Files.createDirectories(directory.resolve(isShared ? "shared" : node.name() + "." + lost));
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

    public ImmutableList<String> warnings() {
        ImmutableList.Builder<String> all = ImmutableList.builder();

        warnings.forEach((text, nodes) -> all.add(String.join(", ", Iterables.limit(nodes, NAMES_MAX))
                + (nodes.size() > NAMES_MAX ? " and " + (nodes.size() - NAMES_MAX) + " more" : "") + ": " + text));
        return all.build();
    }

    @Override
    public void close() {
        ForkServer.remove(directory);
    }
}
