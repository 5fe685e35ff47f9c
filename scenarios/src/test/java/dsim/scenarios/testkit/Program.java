package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.condition.OS;

/** A program in a process of its own. It is killed when it is closed. */
public final class Program implements AutoCloseable {

    private static final Pattern LISTENS = Pattern.compile("(?:dsim:)? *[a-z-]+ at 127\\.0\\.0\\.1:([0-9]+)");
    private static final Pattern PORT = Pattern.compile("([0-9]+)");

    /** A program that prints nothing must not hold up the tests. */
    private static final long DEADLINE_SECONDS = 300;

    private final Process process;
    private final BufferedReader output;
    private final StringBuilder read = new StringBuilder();
    private final Pattern port;

    private Program(Path directory, ImmutableList<String> command, Pattern port) throws IOException {
        this(directory, new ProcessBuilder(command), port);
    }

    private Program(Path directory, ProcessBuilder builder, Pattern port) throws IOException {
        this.process =
                builder.directory(directory.toFile()).redirectErrorStream(true).start();
        this.output = process.inputReader(StandardCharsets.UTF_8);
        this.port = port;
        CompletableFuture.delayedExecutor(DEADLINE_SECONDS, TimeUnit.SECONDS).execute(process::destroyForcibly);
    }

    /** Runs a command of dsim, with separate output and errors. Signals that the parent ignores have their default effect. */
    public static Process process(Path directory, String... args) throws IOException {
        return builder(directory, args).start();
    }

    /// Prepares the command of [#process], so that a test can redirect its output.
    public static ProcessBuilder builder(Path directory, String... args) throws IOException {
        return new ProcessBuilder(ImmutableList.<String>builder()
                        .addAll(OS.LINUX.isCurrentOs() ? List.of("env", "--default-signal=INT") : List.of())
                        .addAll(ChildJvm.command())
                        .add(args)
                        .build())
                .directory(directory.toFile());
    }

    /**
     * Waits for a line of progress by which some units are finished. The first line comes after 5 s, so the work must be
     * far more than any machine does in that time.
     */
    public static void awaitProgress(BufferedReader err, String units) {
        String progress = "dsim: \\[\\d+ s] [1-9]\\d* of \\d+ " + units + ".*";
        assertTrue(err.lines().anyMatch(line -> line.matches(progress)), "it has ended without a line of progress");
    }

    /** Sends a signal such as {@code INT}. */
    public static void signal(Process process, String signal) throws IOException, InterruptedException {
        assumeTrue(!OS.WINDOWS.isCurrentOs(), "Windows has no signals");
        new ProcessBuilder("kill", "-" + signal, String.valueOf(process.pid()))
                .start()
                .waitFor();
    }

    /** Runs a command of dsim. */
    public static Program dsim(Path directory, String... args) throws IOException {
        return new Program(
                directory,
                ImmutableList.<String>builder()
                        .addAll(ChildJvm.command())
                        .add(args)
                        .build(),
                LISTENS);
    }

    /** Runs a command of dsim with further environment variables. */
    public static Program withEnvironment(Path directory, Map<String, String> variables, String... args)
            throws IOException {
        ProcessBuilder builder = new ProcessBuilder(ImmutableList.<String>builder()
                .addAll(ChildJvm.command())
                .add(args)
                .build());
        builder.environment().putAll(variables);
        return new Program(directory, builder, LISTENS);
    }

    /** Runs a command of dsim that knows no host names but those in a file of the form of {@code /etc/hosts}. */
    public static Program withHosts(Path hosts, String... args) throws IOException {
        List<String> command = new ArrayList<>(ChildJvm.command());
        command.add(1, "-Djdk.net.hosts.file=" + hosts);
        command.addAll(List.of(args));
        return new Program(hosts.getParent(), ImmutableList.copyOf(command), LISTENS);
    }

    /** Runs a script of the test resources. Where there is no Python, the test is skipped. */
    public static Program python(Path directory, String script, String... args) throws IOException {
        Path file = directory.resolve(script);
        try (InputStream resource = Objects.requireNonNull(Program.class.getResourceAsStream(script))) {
            Files.write(file, resource.readAllBytes());
        }
        assumeTrue(hasPython(), "there is no python3");
        return new Program(
                directory,
                ImmutableList.<String>builder()
                        .add("python3", file.toString())
                        .add(args)
                        .build(),
                PORT);
    }

    private static boolean hasPython() {
        try {
            return new ProcessBuilder("python3", "-c", "import sys; sys.exit(sys.version_info < (3, 8))")
                            .start()
                            .waitFor()
                    == 0;
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits until it prints the port at which it listens. */
    public String port() throws IOException {
        return line(port).group(1);
    }

    /** Waits until it prints a line that contains a text. */
    public void prints(String text) throws IOException {
        line(Pattern.compile(".*" + Pattern.quote(text) + ".*"));
    }

    /** Waits until it prints a line that begins with a text, and returns the rest of the line. */
    public String printsAfter(String text) throws IOException {
        return line(Pattern.compile(Pattern.quote(text) + "(.*)")).group(1);
    }

    public void typeEnter() throws IOException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
    }

    private Matcher line(Pattern wanted) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            read.append(line).append('\n');
            Matcher matcher = wanted.matcher(line);
            if (matcher.matches()) {
                return matcher;
            }
        }
        throw new AssertionError("it never prints " + wanted + ", but:\n" + read);
    }

    public int exitCode() throws InterruptedException {
        return process.waitFor();
    }

    /** Kills it as {@code kill -9} does. */
    public void kill() {
        process.destroyForcibly();
    }

    @Override
    public void close() {
        kill();
    }
}
