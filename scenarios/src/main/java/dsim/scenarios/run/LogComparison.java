package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.scenarios.run.Replay.Difference;
import dsim.scenarios.yaml.TextFile;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** Compares a run with a recorded event log, up to the first difference. */
final class LogComparison implements TraceSink {

    private final BufferedReader log;
    private final BiPredicate<String, String> isSameEvent;
    private final Deque<String> before = new ArrayDeque<>();
    private final Deque<String> recordedBefore = new ArrayDeque<>();
    private long same;
    private @Nullable Difference difference;
    private @Nullable IOException broken;

    LogComparison(BufferedReader log, BiPredicate<String, String> isSameEvent) {
        this.isSameEvent = isSameEvent;
        this.log = log;
    }

    @Override
    public void on(TraceEvent event) {
        if (difference == null && broken == null) {
            compare(Optional.of(EventText.json(event)));
        }
    }

    private void compare(Optional<String> now) {
        Optional<String> recorded = next();
        boolean isSame = recorded.isPresent() && now.isPresent()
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
            return Optional.ofNullable(line).map(TextFile::unmarked).map(String::strip);
        } catch (IOException e) {
            broken = e;
            return Optional.empty();
        }
    }

    private static ImmutableList<String> context(Deque<String> before, Optional<String> line) {
        return ImmutableList.copyOf(Iterables.concat(before, ImmutableList.of(line.orElse("(no further event)"))));
    }

    /**
     * The first difference, after the run has ended; empty if there is none.
     *
     * @throws IOException if the log could not be read
     */
    Optional<Difference> difference() throws IOException {
        if (difference == null && broken == null) {
            compare(Optional.empty());
        }
        if (broken != null) {
            throw broken;
        }
        return Optional.ofNullable(difference);
    }
}
