package dsim.scenarios.request.editing;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.algorithm.Range;
import dsim.codec.Transport;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Turns the times of day of an exercise into the offsets of clocks. A run begins at midnight.
///
/// A time of day is what a clock shows when the algorithm first reads it: a client's clock when the client sends its
/// first message, and a server's clock when that message arrives. The offsets of the other clocks count from the first
/// of these clocks.
final class TimesOfDay {

    private static final Duration DAY = Duration.ofDays(1);

    /// The answers of the clock labs show times of day if all clocks are at least so far ahead.
    private static final Duration EARLIEST = Duration.ofHours(1);

    /// TCP's handshake takes one message in each direction.
    private static final int HANDSHAKE_DELAYS = 2;

    private static final Pattern HALF_OF_DAY = Pattern.compile("(?i)(\\d{1,2})(:[\\d:.]+)? ?([ap])\\.?m\\.?");

    private static final Pattern BEYOND_DIAL = Pattern.compile("(00?|1[3-9]|2[0-3]):[\\d:.]+");

    private TimesOfDay() {}

    /// Whether a value is meant as a time of day, and not as an offset.
    static boolean isMeant(String value) {
        return value.contains(":") || HALF_OF_DAY.matcher(value).matches();
    }

    /// The time since midnight of a value such as `3:25`, `3:25 pm` or `10:54:28.342`.
    static Duration parse(String value) {
        Matcher half = HALF_OF_DAY.matcher(value);
        String time = value;
        if (half.matches() && Integer.parseInt(half.group(1)) <= 12) {
            int hour = Integer.parseInt(half.group(1)) % 12 + (Ascii.equalsIgnoreCase(half.group(3), "p") ? 12 : 0);
            time = hour + Objects.requireNonNullElse(half.group(2), ":00");
        }
        try {
            return Duration.ofNanos(
                    LocalTime.parse(time.indexOf(':') == 1 ? "0" + time : time).toNanoOfDay());
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "expected a time of day such as 3:25, 3:25 pm or 22:54:28.342, found '" + value + "'", e);
        }
    }

    /// Whether valid times lie more than twice as close together on a dial of twelve hours, although not all of them
    /// say am or pm. A time such as 13:05 or 0:30 shows that the list uses a 24-hour clock.
    static boolean mayBeClockFaces(List<String> values) {
        List<Duration> times = Lists.transform(values, TimesOfDay::parse);
        return !values.stream().allMatch(HALF_OF_DAY.asMatchPredicate())
                && values.stream().noneMatch(BEYOND_DIAL.asMatchPredicate())
                && 2 * spreadNanos(times, DAY.dividedBy(2)) < spreadNanos(times, DAY);
    }

    /// The shortest arc of a dial that contains all times.
    private static long spreadNanos(List<Duration> times, Duration dial) {
        return times.stream()
                .mapToLong(first -> times.stream()
                        .mapToLong(time -> Math.floorMod(time.minus(first).toNanos(), dial.toNanos()))
                        .max()
                        .orElseThrow())
                .min()
                .orElse(0);
    }

    /// The new offsets by the names of their groups.
    ///
    /// @param shown the times of day by the names of their groups; not empty
    /// @param relative the groups whose offsets surely count from the first time of day, as typed durations do. Any
    ///     other clock that is far ahead shows a time of day already
    /// @param latency the delay of each message
    static Map<String, String> offsets(
            ImmutableList<Group> groups, Map<String, Duration> shown, Set<String> relative, Duration latency) {
        Map<String, Duration> atStart = new LinkedHashMap<>();
        for (Group group : groups) {
            Duration time = shown.get(group.name());
            if (time != null) {
                atStart.put(group.name(), time.minus(latency.multipliedBy(delaysBeforeReading(group))));
            }
        }
        Duration first = atStart.values().iterator().next();
        Map<String, Range<Duration>> offsets = new LinkedHashMap<>();
        for (Group group : groups) {
            Duration time = atStart.get(group.name());
            Range<Duration> own = group.clock().offset();
            if (time != null) {
                offsets.put(group.name(), Range.just(onNearestDay(time, first)));
            } else if (relative.contains(group.name()) || own.low().compareTo(EARLIEST) < 0) {
                offsets.put(group.name(), later(own, first));
            }
        }
        Duration earliest =
                Collections.min(offsets.values().stream().map(Range::low).toList());
        Duration days = earliest.compareTo(EARLIEST) < 0 ? DAY : Duration.ZERO;
        Map<String, String> texts = new LinkedHashMap<>();
        offsets.forEach((group, offset) -> texts.put(group, text(later(offset, days))));
        return texts;
    }

    /// How far the clocks of the named groups are ahead of the clock of the group `first`.
    static Map<String, String> offsetsFrom(String first, List<String> names, List<Group> groups) {
        Map<String, Range<Duration>> offsets = Maps.transformValues(
                Maps.uniqueIndex(groups, Group::name), group -> group.clock().offset());
        Duration back = Objects.requireNonNull(offsets.get(first)).low().negated();
        return Maps.transformValues(Maps.filterKeys(offsets, names::contains), offset -> text(later(offset, back)));
    }

    private static int delaysBeforeReading(Group group) {
        return (connectsFirst(group.program()) ? HANDSHAKE_DELAYS : 0)
                + (group.algorithm().isServer() ? 1 : 0);
    }

    private static <C extends Record> boolean connectsFirst(ConfiguredAlgorithm<C, ?, ?> program) {
        return program.algorithm().transport(program.config()).kind() == Transport.Kind.STREAM;
    }

    /// 23:59 and 0:01 are two minutes apart.
    private static Duration onNearestDay(Duration time, Duration other) {
        return time.plusDays(Math.round((double) other.minus(time).toNanos() / DAY.toNanos()));
    }

    private static Range<Duration> later(Range<Duration> offset, Duration by) {
        return new Range<>(offset.low().plus(by), offset.high().plus(by));
    }

    private static String text(Range<Duration> offset) {
        return ValueTypes.text(offset.low())
                + (offset.low().equals(offset.high()) ? "" : ".." + ValueTypes.text(offset.high()));
    }
}
