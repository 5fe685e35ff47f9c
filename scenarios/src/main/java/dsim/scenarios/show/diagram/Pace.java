package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableList;
import dsim.document.Numbers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/// How the time of a run passes on the screen: slowly while messages travel, quickly in between. Linear between its
/// knots.
final class Pace {

    /// The time on the screen of a message with the usual latency.
    static final double FLIGHT_MILLIS = 700;

    /// An idle time takes this long for its first second, and grows with its square root.
    private static final double IDLE_MILLIS = 900;

    private static final double IDLE_MILLIS_MAX = 2500;

    /// The time that a reader gets for a caption.
    private static final double READING_MILLIS = 1400;

    /// A run that would take longer is played faster.
    private static final double LENGTH_MILLIS_MAX = 170_000;

    /// If a run with highlights would take longer than this, the player hurries through the rest.
    private static final double PATIENCE_MILLIS = 60_000;

    private static final double HURRIED_MILLIS = 8000;

    /// While messages travel without a break, the pace stays slow for this long before and after a highlight.
    private static final double HIGHLIGHT_MILLIS = 5000;

    private static final int PERIODS_MAX = 2000;
    private static final long USUAL_LATENCY_NANOS = 1_000_000;

    /// The time from the sending of a message to its arrival or loss.
    record Flight(long fromNanos, long toNanos) {}

    /// The time between two knots, and how long it takes on the screen without hurry.
    private record Stretch(long toNanos, double millis, boolean isHighlight) {}

    /// The part of a [Period] that is near a highlight.
    private record Vicinity(long fromNanos, long toNanos) {}

    /// A time in which messages travel.
    private static final class Period {
        private final long fromNanos;
        private long toNanos;
        private double logLatencies;
        private int messages;

        Period(long fromNanos) {
            this.fromNanos = fromNanos;
        }

        /// The speed of the animation. It follows from the geometric mean of the latencies, which single slow messages
        /// change little.
        double millisPerNano() {
            return FLIGHT_MILLIS / StrictMath.exp(logLatencies / messages);
        }
    }

    private final NavigableMap<Long, Double> knots = new TreeMap<>();

    /// The pace of a run.
    ///
    /// @param flights of the messages that a reader should be able to follow
    /// @param captions the times of the captions that a reader should be able to read
    /// @param highlights the times around which a long run stays slow
    Pace(List<Flight> flights, Collection<Long> captions, Collection<Long> highlights, long endNanos) {
        NavigableMap<Long, Period> periods = periods(flights);
        NavigableSet<Long> times = new TreeSet<>(captions);
        periods.values().forEach(period -> times.addAll(List.of(period.fromNanos, period.toNanos)));
        List<Vicinity> slow = vicinities(periods, highlights);
        slow.forEach(near -> times.addAll(List.of(near.fromNanos(), near.toNanos())));
        long end = Math.max(1, endNanos);
        times.add(end);
        times.removeIf(time -> time <= 0 || time > end); // TeaVM's subSet would lose the end
        List<Stretch> stretches = new ArrayList<>();
        long before = 0;
        for (long time : times) {
            Map.Entry<Long, Period> latest = periods.floorEntry(before);
            if (latest != null && before < latest.getValue().toNanos) {
                Period busy = latest.getValue();
                boolean isHighlight = slow.stream().anyMatch(near -> near.fromNanos() < time && time <= near.toNanos());
                stretches.add(new Stretch(time, (time - before) * busy.millisPerNano(), isHighlight));
            } else {
                stretches.add(new Stretch(
                        time, idleMillis(time - before, captions.contains(before)), highlights.contains(before)));
            }
            before = time;
        }
        addKnots(stretches, !highlights.isEmpty());
    }

    private static List<Vicinity> vicinities(NavigableMap<Long, Period> periods, Collection<Long> highlights) {
        List<Vicinity> vicinities = new ArrayList<>();
        for (long at : highlights) {
            Map.Entry<Long, Period> latest = periods.floorEntry(at);
            if (latest != null && at <= latest.getValue().toNanos) {
                Period busy = latest.getValue();
                long reach = (long) (HIGHLIGHT_MILLIS / busy.millisPerNano());
                vicinities.add(new Vicinity(Math.max(busy.fromNanos, at - reach), Math.min(busy.toNanos, at + reach)));
            }
        }
        return vicinities;
    }

    private void addKnots(List<Stretch> stretches, boolean mayHurry) {
        double total = stretches.stream().mapToDouble(Stretch::millis).sum();
        double slow = stretches.stream()
                .filter(Stretch::isHighlight)
                .mapToDouble(Stretch::millis)
                .sum();
        double rest = total - slow;
        double hurry = mayHurry && total > PATIENCE_MILLIS && rest > HURRIED_MILLIS ? HURRIED_MILLIS / rest : 1;
        double factor = Math.min(1, LENGTH_MILLIS_MAX / (slow + hurry * rest));
        double millis = 0;
        knots.put(0L, millis);
        for (Stretch stretch : stretches) {
            millis += stretch.isHighlight() ? stretch.millis() : hurry * stretch.millis();
            knots.put(stretch.toNanos(), factor * millis);
        }
    }

    private static double idleMillis(long nanos, boolean isAfterCaption) {
        double millis = Math.min(IDLE_MILLIS_MAX, IDLE_MILLIS * StrictMath.sqrt(Numbers.inSeconds(nanos)));
        return isAfterCaption ? Math.max(READING_MILLIS, millis) : millis;
    }

    /// Joins flights that overlap; of a long run also those that are close.
    private static NavigableMap<Long, Period> periods(List<Flight> flights) {
        List<Flight> sorted = ImmutableList.sortedCopyOf(Comparator.comparingLong(Flight::fromNanos), flights);
        double[] latencies = sorted.stream()
                .mapToDouble(flight -> flight.toNanos() - flight.fromNanos())
                .filter(nanos -> nanos > 0)
                .sorted()
                .toArray();
        long usual = latencies.length == 0 ? USUAL_LATENCY_NANOS : (long) latencies[latencies.length / 2];
        NavigableMap<Long, Period> periods = new TreeMap<>();
        for (long gap = 0; gap == 0 || periods.size() > PERIODS_MAX; gap = Math.max(usual, 4 * gap)) {
            periods.clear();
            Period last = null;
            for (Flight flight : sorted) {
                if (last == null || flight.fromNanos() > last.toNanos + gap) {
                    last = new Period(flight.fromNanos());
                    periods.put(last.fromNanos, last);
                }
                long latency = flight.toNanos() > flight.fromNanos() ? flight.toNanos() - flight.fromNanos() : usual;
                last.toNanos = Math.max(last.toNanos, flight.fromNanos() + latency);
                last.logLatencies += StrictMath.log((double) latency);
                last.messages++;
            }
        }
        return periods;
    }

    /// When an instant of the run is shown, in milliseconds from the beginning.
    double millisAt(long nanos) {
        Map.Entry<Long, Double> before = Objects.requireNonNull(knots.floorEntry(nanos));
        Map.Entry<Long, Double> after = knots.higherEntry(nanos);
        return after == null
                ? before.getValue()
                : before.getValue()
                        + (after.getValue() - before.getValue())
                                * (nanos - before.getKey())
                                / (after.getKey() - before.getKey());
    }

    /// The instants at which the pace changes, in nanoseconds.
    NavigableSet<Long> times() {
        return knots.navigableKeySet();
    }

    /// Pairs of nanoseconds and milliseconds.
    List<List<Number>> json() {
        List<List<Number>> pairs = new ArrayList<>();
        knots.forEach((nanos, millis) -> pairs.add(List.of(nanos, Math.round(millis * 100) / 100.0)));
        return pairs;
    }
}
