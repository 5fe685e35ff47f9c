package dsim.scenarios.run.record;

import dsim.scenarios.run.text.EventText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.Closeable;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes the event log of a run to a temporary file and publishes it atomically. */
public final class EventFile implements TraceSink, Closeable {

    private final Path half;
    private final Path whole;
    private final PrintWriter lines;

    private EventFile(Path half, Path whole) throws IOException {
        this.half = half;
        this.whole = whole;
        this.lines = new PrintWriter(Files.newBufferedWriter(half, StandardCharsets.UTF_8));
    }

    /** Creates the event log of a directory. */
    static EventFile in(Path directory) throws IOException {
        Files.createDirectories(directory);
        return new EventFile(RecordFolder.half(directory, RecordFolder.EVENTS), directory.resolve(RecordFolder.EVENTS));
    }

    @Override
    public void on(TraceEvent event) {
        lines.print(EventText.json(event));
        lines.print('\n');
    }

    /**
     * Closes the log and moves it to its final name.
     *
     * @throws IOException if an event could not be written
     */
    public void keep() throws IOException {
        boolean isBroken = lines.checkError();
        lines.close();
        if (isBroken) {
            throw new IOException("the event log could not be written: " + whole);
        }
        Files.move(half, whole, StandardCopyOption.ATOMIC_MOVE);
    }

    /** Deletes the temporary file if the log was not published. */
    @Override
    public void close() throws IOException {
        lines.close();
        Files.deleteIfExists(half);
    }
}
