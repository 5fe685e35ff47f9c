package dsim.scenarios.program.python;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import dsim.scenarios.program.Shortage;
import dsim.scenarios.program.process.ProcessorLimit;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The Python of this process, with its fork servers. They start on demand and serve all runs. Thread safe.
public final class Interpreter {

    private static final String VARIABLE = "DSIM_PYTHON";
    private static final int OLDEST_MINOR = 9;
    private static final int ANSWER_SECONDS = 20;
    private static final Pattern ANSWER = Pattern.compile("(([0-9]+)\\.([0-9]+)\\.[0-9]+) (True|False) (.+)\\s*");

    /// Python 2 can answer it too. It imports no file, since the working directory may have one of any name.
    private static final String QUESTION = "import sys; print('%d.%d.%d %s %s' % (sys.version_info[:3]"
            + " + ('posix' in sys.builtin_module_names, sys.executable)))";

    private static final Supplier<Interpreter> INSTALLED = Suppliers.memoize(() -> find(System.getenv()));
    private static final Map<Integer, ForkServer> SERVERS = new HashMap<>();

    /// All servers, including those that were killed. Runs may still use their directories.
    private static final List<ForkServer> STARTED = new ArrayList<>();

    /// The runs and commands that still need the servers.
    private static final Set<Object> USERS = new HashSet<>();

    private final String executable;
    private final String version;

    private Interpreter(String executable, String version) {
        this.executable = executable;
        this.version = version;
    }

    /// The version, such as `3.11.7`.
    ///
    /// @throws ProgramException if there is no suitable Python
    public static String version() {
        return INSTALLED.get().version;
    }

    static Interpreter find(Map<String, String> environment) {
        String chosen = environment.getOrDefault(VARIABLE, "");
        List<String> problems = new ArrayList<>();
        for (String command : chosen.isEmpty() ? ImmutableList.of("python3", "python") : ImmutableList.of(chosen)) {
            Path inEnvironment = Path.of(command, "bin", "python");
            Matcher answer = ANSWER.matcher(
                    ask(!chosen.isEmpty() && Files.exists(inEnvironment) ? inEnvironment.toString() : command));
            if (!answer.matches()) {
                problems.add("'" + command + "' is missing or is no Python");
            } else if (!answer.group(2).equals("3") || Integer.parseInt(answer.group(3)) < OLDEST_MINOR) {
                problems.add("'" + command + "' is Python " + answer.group(1));
            } else if (answer.group(4).equals("False")) {
                problems.add("'" + command + "' cannot fork (on Windows, run dsim in WSL)");
            } else {
                return new Interpreter(answer.group(5), answer.group(1));
            }
        }
        throw new ProgramException(
                "this scenario needs Python 3." + OLDEST_MINOR + " or newer, but " + String.join(" and ", problems)
                        + ". Install it on the PATH, or set " + VARIABLE + " to the interpreter");
    }

    private static String ask(String command) {
        try {
            Process process = new ProcessBuilder(command, "-E", "-S", "-c", QUESTION)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream answer = process.getInputStream()) {
                process.getOutputStream().close();
                return ProcessorLimit.awaitExit(process, Duration.ofSeconds(ANSWER_SECONDS), "'" + command + "'")
                        ? new String(answer.readAllBytes(), StandardCharsets.UTF_8)
                        : "";
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            Shortage.ruleOut(e);
            return "";
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    static String executable() {
        return INSTALLED.get().executable;
    }

    /// The server whose children have this hash seed. A server that was killed is replaced.
    static synchronized ForkServer server(int hashSeed) throws IOException {
        ForkServer server = SERVERS.get(hashSeed);
        if (server == null || !server.isAlive()) {
            server = new ForkServer(INSTALLED.get().executable, hashSeed);
            SERVERS.put(hashSeed, server);
            STARTED.add(server);
        }
        return server;
    }

    /// A new directory for a run. It [retains][#retain] the servers until it is released.
    static synchronized Path newDirectory(int hashSeed) throws IOException {
        Path directory = server(hashSeed).newDirectory();
        retain(directory);
        return directory;
    }

    /// Protects the servers from [#shutDown] until [#release] is called with the same user.
    public static synchronized void retain(Object user) {
        USERS.add(user);
    }

    public static synchronized void release(Object user) {
        USERS.remove(user);
    }

    /// Ends all servers and waits for them, unless they are retained. Otherwise they end just after this process.
    public static synchronized void shutDown() {
        if (USERS.isEmpty()) {
            STARTED.forEach(ForkServer::close);
            STARTED.clear();
            SERVERS.clear();
        }
    }

    /// The value of a variable that programs inherit from the environment of dsim; empty if it is not set.
    static String inherited(String variable) {
        return System.getenv().getOrDefault(variable, "");
    }
}
