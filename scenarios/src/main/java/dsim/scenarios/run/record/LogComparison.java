package dsim.scenarios.run.record;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.reports.table.SavedText;
import dsim.scenarios.run.record.Replay.Difference;
import dsim.scenarios.run.text.EventText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/// Compares a run with a recorded event log, up to the first difference.
public final class LogComparison implements TraceSink, Closeable {

    private final boolean hasLog;
    private final BufferedReader log;
    private final BiPredicate<String, String> isSameEvent;
    private final Deque<String> before = new ArrayDeque<>();
    private final Deque<String> recordedBefore = new ArrayDeque<>();
    private long same;
    private @Nullable Difference difference;
    private @Nullable IOException broken;

    /// Opens a log. Invalid UTF-8 in the log is replaced, and so reported as a difference.
    ///
    /// @param file the log; if it is empty, the comparison reads no event and finds no difference
    /// @param isSameEvent compares a line of the log with a line of the run
    public LogComparison(Optional<Path> file, BiPredicate<String, String> isSameEvent) throws IOException {
        this.hasLog = file.isPresent();
        this.isSameEvent = isSameEvent;
        InputStream bytes = hasLog ? Files.newInputStream(file.get()) : InputStream.nullInputStream();
        this.log = new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return hasLog ? ALL_KINDS : ImmutableSet.of();
    }

    @Override
    public boolean readsSizes() {
        return hasLog;
    }

    @Override
    public void on(TraceEvent event) {
        if (difference == null && broken == null) {
            compare(Optional.of(EventText.json(event)));
        }
    }

    private void compare(Optional<String> now) {
        Optional<String> recorded = next();
        boolean isSame = (recorded.isPresent() && now.isPresent())
                ? isSameEvent.test(recorded.get(), now.get())
                : recorded.equals(now);
        if (!isSame) {
            difference = new Difference(same, same + 1, context(recordedBefore, recorded), context(before, now));
            return;
        }
        same++;
        recorded.ifPresent(recordedBefore::add);
        now.ifPresent(before::add);
        if (before.size() > Replay.CONTEXT) {
            recordedBefore.removeFirst();
            before.removeFirst();
        }
    }

    private Optional<String> next() {
        try {
            String line = log.readLine();
            while (line != null && line.isBlank()) {
                line = log.readLine();
            }
            return Optional.ofNullable(line).map(SavedText::unmarked).map(String::strip);
        } catch (IOException e) {
            broken = e;
            return Optional.empty();
        }
    }

    private static ImmutableList<String> context(Deque<String> before, Optional<String> line) {
        return ImmutableList.copyOf(Iterables.concat(before, ImmutableList.of(line.orElse("(no further event)"))));
    }

    /// The first difference, after the run has ended; empty if there is none.
    ///
    /// @throws IOException if the log could not be read
    Optional<Difference> difference() throws IOException {
        if (difference == null && broken == null) {
            compare(Optional.empty());
        }
        if (broken != null) {
            throw broken;
        }
        return Optional.ofNullable(difference);
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
