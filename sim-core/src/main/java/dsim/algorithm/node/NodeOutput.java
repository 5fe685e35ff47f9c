package dsim.algorithm.node;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Stands for `System.out`, `System.err` and `IO` in a user's file, so that a run prints only once even if dsim repeats
/// it to explain a failure, or rehearses it.
public final class NodeOutput {

    private static final ThreadLocal<@Nullable Boolean> IS_SILENT = new ThreadLocal<>();

    /// A class of its own, because the simulator for browsers cannot create this stream.
    private static final class Nowhere {
        static final PrintStream STREAM =
                new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    }

    private NodeOutput() {}

    /// Does some work, and discards what nodes print meanwhile in this thread.
    public static <T> T silently(Supplier<T> work) {
        Boolean before = IS_SILENT.get();
        silenceThread();
        try {
            return work.get();
        } finally {
            IS_SILENT.set(before);
        }
    }

    /// Discards what nodes print in this thread from now on.
    public static void silenceThread() {
        IS_SILENT.set(true);
    }

    /// The stream to use instead of `System.out` or `System.err`.
    public static PrintStream insteadOf(PrintStream stream) {
        return isSilent() ? Nowhere.STREAM : stream;
    }

    public static void print(@Nullable Object value) {
        if (!isSilent()) {
            IO.print(value);
        }
    }

    public static void println(@Nullable Object value) {
        if (!isSilent()) {
            IO.println(value);
        }
    }

    public static void println() {
        println("");
    }

    private static boolean isSilent() {
        return IS_SILENT.get() != null;
    }
}
