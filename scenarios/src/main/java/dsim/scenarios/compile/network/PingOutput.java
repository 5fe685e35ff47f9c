package dsim.scenarios.compile.network;

import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import dsim.reports.table.TableException;
import dsim.scenarios.schema.ListType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the saved output of `ping` and `ping6` on Linux, macOS and Windows, in any language. A latency is half of a
/// round trip.
final class PingOutput {

    /// The time in a line such as `64 bytes from 192.0.2.7: icmp_seq=1 ttl=56 time=11.2 ms`, or `time<1ms` on Windows.
    private static final Pattern TIME = Pattern.compile("\\p{L}([=<])([0-9]{1,9}(?:[.,][0-9]{1,9})?) ?ms\\b");

    private static final int HEAD_LINES = 50;

    private PingOutput() {}

    static boolean matches(String text) {
        return text.lines()
                .limit(HEAD_LINES)
                .anyMatch(line -> line.matches("PING(6| \\S+ ?)\\(.*bytes.*|Pinging .* of data:")
                        || ((line.contains(": ") || line.contains("icmp_seq="))
                                && TIME.matcher(line).find()));
    }

    /// The latencies of the replies.
    ///
    /// @throws TableException if there is none
    static LatencyTable parse(String text) {
        ImmutableList.Builder<Duration> latencies = ImmutableList.builder();
        int replies = 0;
        int belowResolution = 0;
        for (String line : text.lines().toList()) {
            Matcher time = TIME.matcher(line);
            if (time.find() && !line.contains("DUP!")) {
                long nanos = new BigDecimal(time.group(2).replace(',', '.'))
                        .movePointRight(6)
                        .longValue();
                boolean isBound = time.group(1).equals("<");
                latencies.add(Duration.ofNanos(isBound ? nanos / 4 : nanos / 2));
                belowResolution += isBound ? 1 : 0;
                replies++;
            }
        }
        if (replies == 0 || replies > ListType.ENTRIES_MAX) {
            throw new TableException(
                    1, "expected 1 to " + ListType.ENTRIES_MAX + " replies in the output of ping, found " + replies);
        }
        return new LatencyTable(
                latencies.build(),
                Optional.of("the output of ping: " + Numbers.counted(replies, "round trip") + ", " + LatencyTable.HALVED
                        + (belowResolution == 0 ? "" : "; 'time<1ms' taken as 0.5 ms")
                        + "; lost packets do not count"));
    }
}
