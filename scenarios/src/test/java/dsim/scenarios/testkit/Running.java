package dsim.scenarios.testkit;

import static com.google.common.util.concurrent.Uninterruptibles.joinUninterruptibly;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Futures;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.function.BooleanSupplier;
import java.util.function.ToIntBiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A live command on a thread of this process. A test waits for what it prints or records, and then stops it.
public final class Running implements AutoCloseable {

    /// A timeout for commands that only a test which fails reaches, also on a busy machine.
    public static final String PATIENCE = "5min";

    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final Duration LOOK_EVERY = Duration.ofMillis(10);
    private static final Pattern LISTENS = Pattern.compile(" at 127\\.0\\.0\\.1:([0-9]+)\\s");

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final FutureTask<Integer> exitCode;
    private final Thread thread;

    /// Starts a command, which gets its standard output and standard error, and returns its exit code.
    public Running(ToIntBiFunction<PrintWriter, PrintWriter> command) {
        exitCode = new FutureTask<>(() -> command.applyAsInt(new PrintWriter(out), new PrintWriter(err)));
        thread = new Thread(exitCode, "live command");
        thread.start();
    }

    /// Waits until it has printed the port at which its first node listens.
    public int port() {
        Matcher address = LISTENS.matcher("");
        await("an address", () -> address.reset(printed()).find());
        return Integer.parseInt(address.group(1));
    }

    /// Waits until it has printed all these texts, in any order. Any white space counts as one blank.
    public Running prints(String... texts) {
        for (String text : texts) {
            await("'" + text + "'", () -> printed().replaceAll("\\s+", " ").contains(text));
        }
        return this;
    }

    /// Waits until its recording has a match of each regular expression, for events that it does not print.
    public Running records(Path recording, String... expressions) {
        for (String expression : expressions) {
            Pattern step = Pattern.compile(expression);
            await(
                    step + " in its recording",
                    () -> step.matcher(content(recording)).find());
        }
        return this;
    }

    private static String content(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void await(String what, BooleanSupplier hasHappened) {
        long deadline = System.nanoTime() + LIMIT.toNanos();
        boolean mayHappen = true;
        while (!hasHappened.getAsBoolean()) {
            assertTrue(mayHappen, () -> "timed out or ended while waiting for " + what + ":\n" + printed());
            joinUninterruptibly(thread, LOOK_EVERY);
            mayHappen = thread.isAlive() && System.nanoTime() < deadline;
        }
    }

    public String printed() {
        return out.toString() + err;
    }

    /// Ends the run as the end of `--for` would, and returns all that the command has said.
    public Shell.Said stop() {
        close();
        return new Shell.Said(Futures.getUnchecked(exitCode), out.toString(), err.toString());
    }

    @Override
    public void close() {
        thread.interrupt();
        joinUninterruptibly(thread, LIMIT);
        assertFalse(thread.isAlive(), () -> "it does not stop:\n" + printed());
    }
}
