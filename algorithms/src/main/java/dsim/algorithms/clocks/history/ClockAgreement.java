package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The condition {@code clocks-agree}: all running clocks have been corrected, and show the same time, within their claimed bounds and one second. */
public final class ClockAgreement implements Condition {

    /** The lab's Berkeley protocol claims no bound, and one of its dialects sends whole seconds. */
    public static final long TOLERANCE_NANOS = 1_000_000_000;

    private record Clock(Address node, long offsetNanos, long boundNanos) {
        long earliestNanos() {
            return offsetNanos - boundNanos;
        }

        long latestNanos() {
            return offsetNanos + boundNanos;
        }
    }

    private final UncorrectedClocks uncorrected;
    private final Map<Address, Clock> clocks = new LinkedHashMap<>();

    private Optional<TraceEvent> lastCorrection = Optional.empty();

    /** Creates the condition for the nodes that have to correct their clocks. Their server or master is compared too. */
    public ClockAgreement(List<Address> nodes) {
        this.uncorrected = new UncorrectedClocks(nodes);
    }

    @Override
    public void on(TraceEvent event) {
        uncorrected.on(event);
        if (event.subject() instanceof ClockRead read) {
            TrueClocks.Reading reading = TrueClocks.reading(event, read);
            clocks.put(
                    event.node(),
                    new Clock(
                            event.node(), reading.offsetNanos(), reading.hasBound() ? (long) reading.boundNanos() : 0));
        } else if (event.subject() instanceof Corrected) {
            lastCorrection = Optional.of(event.copy());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            clocks.remove(event.node());
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    private Optional<String> defect() {
        return uncorrected.inWords().or(this::gap);
    }

    private Optional<String> gap() {
        if (clocks.isEmpty()) {
            return Optional.empty();
        }
        Clock ahead = Collections.max(clocks.values(), Comparator.comparingLong(Clock::earliestNanos));
        Clock behind = Collections.min(clocks.values(), Comparator.comparingLong(Clock::latestNanos));
        return ahead.earliestNanos() - behind.latestNanos() <= TOLERANCE_NANOS
                ? Optional.empty()
                : Optional.of("the clock of " + ahead.node.host() + " is "
                        + ClockText.span(ahead.offsetNanos - behind.offsetNanos) + " ahead of the clock of "
                        + behind.node.host());
    }

    @Override
    public boolean holds() {
        return defect().isEmpty();
    }

    @Override
    public String explanation() {
        return defect().orElse(
                        clocks.size() < 2 ? "fewer than two clocks are running" : clocks.size() + " clocks agree");
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(clocks.size() < 2 ? 0 : clocks.size(), "clock"));
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return uncorrected
                .firstObstacle()
                .or(() -> lastCorrection)
                .map(ImmutableList::of)
                .orElse(ImmutableList.of());
    }

    @Override
    public String advice() {
        return "Keep at least two nodes running";
    }
}
