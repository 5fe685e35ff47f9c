package dsim.scenarios.cli.live;

import com.google.common.base.CharMatcher;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.PrintWriter;
import java.util.Locale;

/**
 * The deprecated option {@code --trace}: prints a line for each message, {@code >} if sent and {@code <} if received.
 */
record MessageTrace(PrintWriter out) implements TraceSink {

    @Override
    public void on(TraceEvent event) {
        boolean isSent = event.kind() == TraceEvent.Kind.SEND;
        if (isSent || event.kind() == TraceEvent.Kind.DELIVER) {
            double seconds = Numbers.inSeconds(event.timeNanos());
            String line = String.format(Locale.ROOT, "%9.3f s  %s %s", seconds, isSent ? ">" : "<", event.subject());
            out.println(CharMatcher.inRange(' ', '~').negate().replaceFrom(line, '?'));
            out.flush();
        }
    }
}
