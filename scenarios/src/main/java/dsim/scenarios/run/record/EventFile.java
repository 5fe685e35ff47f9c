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

/// Writes the event log of a run to a temporary file and publishes it atomically.
public final class EventFile implements TraceSink, Closeable {

    private final Path half;
    private final Path whole;
    private final PrintWriter lines;

    /// Creates the event log of a directory.
    EventFile(Path directory) throws IOException {
        Files.createDirectories(directory);
        this.half = RecordFolder.half(directory, RecordFolder.EVENTS);
        this.whole = directory.resolve(RecordFolder.EVENTS);
        this.lines = new PrintWriter(Files.newBufferedWriter(half, StandardCharsets.UTF_8));
    }

    @Override
    public void on(TraceEvent event) {
        lines.print(EventText.json(event));
        lines.print('\n');
    }

    /// Closes the log and moves it to its final name.
    ///
    /// @throws IOException if an event could not be written
    public void keep() throws IOException {
        boolean isBroken = lines.checkError();
        lines.close();
        if (isBroken) {
            throw new IOException("the event log could not be written: " + whole);
        }
        Files.move(half, whole, StandardCopyOption.ATOMIC_MOVE);
    }

    /// Deletes the temporary file if the log was not published.
    @Override
    public void close() throws IOException {
        lines.close();
        Files.deleteIfExists(half);
    }
}
