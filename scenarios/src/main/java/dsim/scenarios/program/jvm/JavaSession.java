package dsim.scenarios.program.jvm;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.node.start.Node;
import dsim.scenarios.program.JavaCommand;
import dsim.scenarios.program.NotStartedException;
import dsim.scenarios.program.process.Directories;
import dsim.scenarios.program.process.Launcher;
import dsim.scenarios.program.process.NodeConnection;
import dsim.scenarios.program.process.NodeProcess;
import dsim.scenarios.program.process.ProgramNode;
import dsim.sim.socket.ProgramException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The Java programs of one run. All are built before it begins. */
final class JavaSession implements Launcher.Session {

    /** How long a JVM may take to boot, on a busy machine. */
    private static final Duration BOOT_LIMIT = Duration.ofMinutes(2);

    /** Removes the directory when its input ends, which it also does if dsim is killed. */
    private static final String CLEANER = "trap '' INT HUP TERM; read line; rm -rf \"$0\"";

    private final Cache cache = Cache.open();
    private final Jdk jdk = new Jdk(cache);
    private final Map<String, RewrittenProgram> programs = new LinkedHashMap<>();
    private final Path directory;
    private final Process cleaner;

    JavaSession(List<ProgramNode> nodes) throws IOException {
        Map<List<Object>, RewrittenProgram> built = new HashMap<>();
        for (ProgramNode node : nodes) {
            JavaCommand command = JavaCommand.parse(node.commandLine());
            Path folder = JavaLauncher.folder(node);
            List<Object> key = ImmutableList.of(folder, command.program());
            if (!built.containsKey(key)) {
                built.put(key, build(node, command, folder));
            }
            programs.put(node.name(), built.get(key));
        }
        directory = Files.createTempDirectory("dsim-java-").toRealPath();
        cleaner = new ProcessBuilder("/bin/sh", "-c", CLEANER, directory.toString()).start();
    }

    private RewrittenProgram build(ProgramNode node, JavaCommand command, Path folder) throws IOException {
        try {
            return new ProgramBuilder(cache, jdk, new ClassPath(command, folder), folder).build();
        } catch (NotStartedException e) {
            throw e.in(node.group());
        }
    }

    @Override
    public Path directory() {
        return directory;
    }

    @Override
    public NodeProcess start(Launcher.Start start) throws IOException {
        String name = start.node().name();
        JavaCommand command = JavaCommand.parse(start.commandLine());
        RewrittenProgram program = requireNonNull(programs.get(name));
        List<String> words = jdk.command(command.options());
        Collections.addAll(words, "-cp", classPath(command, program), Node.class.getName());
        Path cwd = Path.of(String.valueOf(start.setup().get("cwd")));
        JvmProcess process =
                new JvmProcess(name, program, words, command.environment(), cwd, directory.resolve(name + ".log"));
        try {
            greet(
                    process,
                    ImmutableMap.<String, Object>builder()
                            .putAll(start.setup())
                            .put("main", program.main())
                            .put("arguments", command.arguments())
                            .put("classes", program.ownClasses())
                            .put("cache", cache.root())
                            .buildOrThrow());
        } catch (IOException e) {
            process.kill(true);
            throw new ProgramException(
                    process.description() + " cannot be started: "
                            + process.log().lines().limit(2).collect(Collectors.joining(" ")),
                    e);
        }
        return process;
    }

    /** The registry of RMI needs the remote interfaces of what is bound in it, so it sees the classes of all programs. */
    private String classPath(JavaCommand command, RewrittenProgram program) {
        Stream<RewrittenProgram> seen = command.kind() == JavaCommand.Kind.REGISTRY
                ? Stream.concat(Stream.of(program), programs.values().stream())
                : Stream.of(program);
        return seen.flatMap(each -> each.classPath().stream())
                .distinct()
                .sorted(Comparator.comparing(path -> !path.startsWith(cache.root())))
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Waits until the JVM has booted, and sends what {@code dsim.node.start.Setup} reads. */
    private static void greet(NodeProcess process, Map<String, Object> setup) throws IOException {
        NodeConnection connection = new NodeConnection(process, BOOT_LIMIT);
        connection.receive();
        setup.forEach((key, value) -> {
            Stream<?> values = value instanceof List<?> list ? list.stream() : Stream.of(value);
            connection.send(Stream.concat(Stream.of(key), values.map(each -> NodeConnection.encode(each.toString())))
                    .toArray());
        });
        connection.send("");
        connection.flush();
    }

    @Override
    public void close() {
        Directories.remove(directory);
        cleaner.destroyForcibly();
    }
}
