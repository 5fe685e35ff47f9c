package dsim.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;

/** Reports the lines of an output, except blank ones. */
public final class Lines extends OutputStream {

    /** One character more than dsim reads, so that dsim notices a line that is too long. */
    private static final int LINE_MAX = (1 << 20) + 1;

    private static final int UNFINISHED_MAX = 4 * LINE_MAX;
    private static final int SHORT_UNFINISHED_MAX = 1 << 14;

    private static @Nullable Runnable listener;

    private final String file;
    private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();

    /** The name of the file is empty for the terminal. */
    public Lines(String file) {
        this.file = file;
    }

    /** Sets the action that follows the report of each line. */
    public static void afterEach(Runnable action) {
        listener = action;
    }

    @Override
    public void write(int next) {
        if (next == '\n' || next == '\r') {
            endLine();
        } else {
            unfinished.write(next);
            if (unfinished.size() > (Edition.has(Behaviour.WHOLE_LINES) ? UNFINISHED_MAX : SHORT_UNFINISHED_MAX)) {
                endLine();
            }
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        for (int i = 0; i < length; i++) {
            write(bytes[offset + i]);
        }
    }

    public void endLine() {
        String line = unfinished.toString(UTF_8);
        unfinished.reset();
        if (!line.isBlank()) {
            Channel.send(
                    "print",
                    Reports.portable(file),
                    Edition.has(Behaviour.WHOLE_LINES) ? Reports.portable(line, LINE_MAX) : Reports.portable(line));
            if (listener != null) {
                listener.run();
            }
        }
    }
}
