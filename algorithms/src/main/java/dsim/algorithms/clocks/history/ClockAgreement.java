package dsim.algorithms.clocks.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithms.clocks.history.TrueClocks.Reading;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// The condition `clocks-agree`: all running clocks have been corrected, and show the same time, within their claimed
/// bounds and one second.
public final class ClockAgreement implements Condition, StateSink {

    /// The lab's Berkeley protocol claims no bound, and one of its dialects sends whole seconds.
    public static final long TOLERANCE_NANOS = 1_000_000_000;

    private final ClockHistory history;
    private final ImmutableSet<Address> nodes;
    private final Map<Address, Reading> clocks;

    /// Creates the condition for the nodes that have to correct their clocks. Their server or master is compared too.
    public ClockAgreement(ClockHistory history, List<Address> nodes) {
        this.history = history;
        this.nodes = ImmutableSet.copyOf(nodes);
        this.clocks = history.clocks().running();
    }

    @Override
    public void on(TraceEvent event) {}

    private Optional<String> defect() {
        return history.uncorrected().inWords(nodes).or(this::gap);
    }

    private Optional<String> gap() {
        if (clocks.isEmpty()) {
            return Optional.empty();
        }
        Map.Entry<Address, Reading> ahead = Collections.max(clocks.entrySet(), by(Reading::earliestNanos));
        Map.Entry<Address, Reading> behind = Collections.min(clocks.entrySet(), by(Reading::latestNanos));
        if (ahead.getValue().earliestNanos() - behind.getValue().latestNanos() <= TOLERANCE_NANOS) {
            return Optional.empty();
        }
        long apartNanos = ahead.getValue().offsetNanos() - behind.getValue().offsetNanos();
        return Optional.of("the clock of " + ahead.getKey().host() + " is " + ClockText.span(apartNanos)
                + " ahead of the clock of " + behind.getKey().host());
    }

    private static Comparator<Map.Entry<Address, Reading>> by(ToLongFunction<Reading> nanos) {
        return Comparator.comparingLong(clock -> nanos.applyAsLong(clock.getValue()));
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
        return history.uncorrected()
                .firstObstacle(nodes)
                .or(history.clocks()::lastCorrection)
                .map(ImmutableList::of)
                .orElse(ImmutableList.of());
    }

    @Override
    public String advice() {
        return "Keep at least two nodes running";
    }
}
