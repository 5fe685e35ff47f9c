package dsim.algorithms.clocks;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.clocks.ClockObservation.ClockRead;
import dsim.algorithms.clocks.ClockObservation.Corrected;
import dsim.algorithms.clocks.TrueClocks.Reading;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Says how far the clocks differ, and shows what became of each if they are few. */
final class ClockAnswer implements ReportObserver {

    private static final int CLOCKS_MAX = 6;
    private static final double NANOS = 1e9;

    private final TrueClocks clocks;
    private final Map<Address, Reading> first = new HashMap<>();
    private final Map<Address, Duration> firstCorrections = new HashMap<>();
    private boolean hasMaster;

    /** Observes a run, whose events the clocks receive themselves. */
    ClockAnswer(TrueClocks clocks) {
        this.clocks = clocks;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof ClockRead read) {
            first.computeIfAbsent(event.node(), node -> TrueClocks.reading(event, read));
        } else if (event.subject() instanceof Corrected corrected) {
            firstCorrections.putIfAbsent(event.node(), corrected.by());
        } else if (event.subject() instanceof ClockObservation.BecameMaster) {
            hasMaster = true;
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        OptionalDouble skew = clocks.skew().value();
        if (skew.isEmpty()) {
            return ImmutableList.of();
        }
        String difference = (firstCorrections.isEmpty()
                        ? "No clock is corrected, and they"
                        : "After their first corrections, the clocks")
                + (skew.getAsDouble() == 0
                        ? " agree."
                        : " differ by up to " + Numbers.seconds(skew.getAsDouble() / 1e3) + ".");
        if (clocks.latest().size() > CLOCKS_MAX) {
            return ImmutableList.of(Answer.of(
                    difference,
                    "At the end, they are up to "
                            + Numbers.seconds(clocks.offsets().value().orElseThrow() / 1e3) + " off the true time."));
        }
        Table table = table();
        String aim = hasMaster && hasBounds()
                ? "The master moves the clocks to an average, not to the true time. So a bound limits only the distance from the master's clock."
                : "";
        return ImmutableList.of(table, Answer.of(difference, aim).showing(table));
    }

    private boolean hasBounds() {
        return clocks.latest().values().stream().anyMatch(Reading::hasBound);
    }

    private Table table() {
        return Table.of("", "Errors against the true time", clocks.latest().entrySet())
                .words("", "clock", clock -> clock.getKey().host())
                .numbers(
                        "",
                        "at first",
                        clock -> Optional.ofNullable(first.get(clock.getKey()))
                                .map(reading -> signed(reading.offsetNanos())))
                .numbers(
                        "",
                        "first correction",
                        clock -> Optional.ofNullable(firstCorrections.get(clock.getKey()))
                                .map(by -> signed(by.toNanos())))
                .numbers("", "at the end", clock -> signed(clock.getValue().offsetNanos()))
                .numbers(
                        "",
                        hasBounds() ? "claimed bound" : "",
                        clock -> Optional.of(clock.getValue())
                                .filter(Reading::hasBound)
                                .map(reading -> Numbers.seconds(reading.boundNanos() / NANOS)))
                .build();
    }

    private static String signed(long nanos) {
        return (nanos > 0 ? "+" : "") + Numbers.seconds(nanos / NANOS);
    }
}
