package dsim.algorithm.node;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Stands for `System.out`, `System.err` and `IO` in a user's file, so that a run prints only once even if dsim repeats
/// it to explain a failure, or rehearses it.
public final class NodeOutput {

    private static final ThreadLocal<@Nullable Boolean> IS_SILENT = new ThreadLocal<>();

    /// Decides at each write whether to be silent, because a static field of a node keeps its stream for all runs.
    private static final class Gate extends FilterOutputStream {

        /// The replacement of each standard stream.
        static final Map<PrintStream, PrintStream> STREAMS = new ConcurrentHashMap<>();

        Gate(PrintStream stream) {
            super(stream);
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (!isSilent()) {
                out.write(bytes, offset, length);
            }
        }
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
        return Gate.STREAMS.computeIfAbsent(stream, _ -> new PrintStream(new Gate(stream), true, stream.charset()));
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
