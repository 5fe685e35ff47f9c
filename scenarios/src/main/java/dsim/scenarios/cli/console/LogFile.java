package dsim.scenarios.cli.console;

import com.google.common.collect.ImmutableList;
import dsim.reports.print.PlainText;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// A log file of a live run, with local timestamps. New lines are appended to an existing file.
public final class LogFile implements Narration.Output, AutoCloseable {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    private final BufferedWriter file;

    /// Opens or creates a file.
    ///
    /// @throws UsageException if it cannot be written
    public LogFile(Console console, Path name) {
        try {
            this.file = Files.newBufferedWriter(
                    console.directory().resolve(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UsageException("'" + name + "' cannot be written: " + IoErrors.of(e));
        }
    }

    @Override
    public void print(long nanos, String sentence, ImmutableList<String> details) {
        String time = TIME.format(LocalDateTime.now(ZoneId.systemDefault()));
        try {
            String line = details.isEmpty() ? sentence : sentence + " | " + String.join(" | ", details);
            file.write(time + "  " + PlainText.escaped(line) + "\n");
            file.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
