package dsim.scenarios.cli.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/// The standard output of the process. Unlike [System#out] it reports errors, except for a closed pipe, as in
/// `dsim list | head -1`.
final class StandardOutput extends OutputStream {

    private final OutputStream file = new FileOutputStream(FileDescriptor.out);
    private volatile boolean isClosed;

    /// A writer to the standard output of the process.
    static final class Writer extends PrintWriter {

        private final StandardOutput stream;

        Writer(StandardOutput stream) {
            super(ConsoleWriter.of(stream, "stdout"), /* autoFlush= */ false);
            this.stream = stream;
        }

        boolean hasReaderGone() {
            return stream.isClosed;
        }
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int count) throws IOException {
        if (isClosed) {
            return;
        }
        try {
            file.write(bytes, from, count);
        } catch (IOException e) {
            isClosed = isPipe() || namesPipe(e);
            if (!isClosed) {
                throw e;
            }
        }
    }

    /// Unix says "Broken pipe", Windows "The pipe is being closed" or "The pipe has been ended".
    static boolean namesPipe(IOException failure) {
        return String.valueOf(failure.getMessage()).toLowerCase(Locale.ROOT).contains("pipe");
    }

    /// Whether standard output is a pipe, on Linux. The exception does not show it, since its message depends on the
    /// locale.
    private static boolean isPipe() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString().matches("(pipe|socket):.*");
        } catch (IOException | UnsupportedOperationException _) {
            return false;
        }
    }
}
