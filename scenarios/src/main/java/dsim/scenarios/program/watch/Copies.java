package dsim.scenarios.program.watch;

import com.google.common.collect.Iterables;
import dsim.node.Behaviour;
import dsim.scenarios.program.ProgramSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Recognizes what one process writes to several outputs, such as the screen and a log, in whatever order and format. A
/// copy is the same statement, written to another output at the same moment. The name of the screen is the empty
/// string.
final class Copies<T> {

    /// How long a moment lasts if dsim interrupts a thread in it. The runtimes' budget for delays is smaller than this.
    private static final long INTERRUPTED_MOMENT_NANOS = 200_000_000;

    /// How a statement relates to the statements before it.
    enum Kind {
        NEW,
        /// The statement counts as new, although the process has written it to another file before.
        NEW_IN_ANOTHER_FILE,
        COPY,
        /// The statement may be new, but the program may also be saving its earlier output, or printing its log.
        UNCLEAR
    }

    private record Original(String output, long atNanos) {}

    /// The times at which one statement was new.
    private static final class Originals {
        final List<Original> all = new ArrayList<>();

        /// For each output, the index of the first original that the output may still copy.
        final Map<String, Integer> next = new HashMap<>();
    }

    private final boolean needsSameMoment;
    private final Map<T, Originals> byStatement = new HashMap<>();
    private final Map<String, Long> bufferedSinceNanos = new HashMap<>();
    private long interruptedAtNanos = Long.MIN_VALUE;

    Copies(ProgramSettings.Edition edition) {
        this.needsSameMoment = edition.has(Behaviour.COPIES_AT_ONE_MOMENT);
    }

    /// Notes that dsim has stopped a thread, perhaps between a line and its copy.
    void onInterruption(long nowNanos) {
        interruptedAtNanos = nowNanos;
    }

    /// Notes that a file was opened whose lines dsim sees only when they leave a buffer, so that their moment is not
    /// known.
    void onBufferedFile(String file, long nowNanos) {
        bufferedSinceNanos.put(file, nowNanos);
    }

    /// Counts a statement, and returns its kind.
    Kind add(String output, T statement, long nowNanos) {
        Originals originals = byStatement.computeIfAbsent(statement, _ -> new Originals());
        int first = originals.next.getOrDefault(output, 0);
        long bufferedSince = bufferedSinceNanos.getOrDefault(output, Long.MAX_VALUE);
        Predicate<Original> isRecent = each -> isSameMoment(each.atNanos, nowNanos) || each.atNanos >= bufferedSince;
        List<Original> open = originals.all.subList(first, originals.all.size());
        if (!open.isEmpty() && isRecent.test(open.getLast())) {
            int index = Iterables.indexOf(open, isRecent::test);
            Original original = open.get(index);
            originals.next.put(output, first + index + 1);
            return isSameMoment(original.atNanos, nowNanos) || original.output.isEmpty() ? Kind.COPY : Kind.UNCLEAR;
        } else if (!open.isEmpty()
                && (output.isEmpty() || open.getFirst().output.isEmpty())) {
            originals.next.put(output, first + 1);
            return Kind.UNCLEAR;
        }
        Kind kind = open.isEmpty() ? Kind.NEW : Kind.NEW_IN_ANOTHER_FILE;
        originals.all.add(new Original(output, nowNanos));
        originals.next.put(output, originals.all.size());
        return kind;
    }

    private boolean isSameMoment(long thenNanos, long nowNanos) {
        return !needsSameMoment
                || nowNanos - thenNanos <= (interruptedAtNanos >= thenNanos ? INTERRUPTED_MOMENT_NANOS : 0);
    }
}
