package dsim.algorithms.election.history;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.history.ElectionCost.Count;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Counts the messages of elections when they are sent: {@code election.messages}. The value is the total. */
public final class ElectionMessages implements Metric {

    private static final ImmutableSet<Kind> KINDS = Sets.immutableEnumSet(Kind.START, Kind.CRASH, Kind.SEND);

    private final ImmutableMap<Class<?>, String> counted;
    private final ImmutableMap<Class<?>, String> others;
    private final Map<String, Tally> tallies = new LinkedHashMap<>();
    private final ElectionVerbs verbs = new ElectionVerbs();
    private final Set<Address> down = new LinkedHashSet<>();
    private long total;

    /**
     * Observes a run from its start.
     *
     * @param counted the messages in the total, each with the name of its kind
     * @param others further messages that are counted, but not in the total, such as probes and acknowledgements
     */
    public ElectionMessages(ImmutableMap<Class<?>, String> counted, ImmutableMap<Class<?>, String> others) {
        this.counted = counted;
        this.others = others;
        counted.values().forEach(kind -> tallies.put(kind, new Tally()));
        others.values().forEach(kind -> tallies.put(kind, new Tally()));
    }

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case START -> down.remove(event.node());
            case CRASH -> down.add(event.node());
            case SEND -> onSend(event);
            default -> {}
        }
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    private void onSend(TraceEvent send) {
        Class<?> type = send.subject().getClass();
        String kind = send.subject() instanceof Payload message
                ? verbs.kindOf(send, message.type()).orElse(null)
                : counted.getOrDefault(type, others.get(type));
        if (ElectionCost.ELECTION.equals(kind)) {
            verbs.onElection(send);
        }
        Tally tally = tallies.get(kind);
        if (tally != null) {
            tally.all++;
            total += counted.containsValue(kind) ? 1 : 0;
            tally.toDead += down.contains(send.peer()) ? 1 : 0;
        }
    }

    @Override
    public double measuredValueOrZero() {
        return (double) total;
    }

    public ElectionCost cost() {
        return costOf(counted);
    }

    @Override
    public Measurement measurement() {
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        parts.putAll(cost().parts());
        costOf(others).kinds().forEach((kind, count) -> parts.put(kind, count.all()));
        return Measurement.of(total, (double) total, parts.buildOrThrow());
    }

    private ElectionCost costOf(ImmutableMap<Class<?>, String> types) {
        ImmutableMap.Builder<String, Count> kinds = ImmutableMap.builder();
        tallies.forEach((kind, tally) -> {
            if (types.containsValue(kind)) {
                kinds.put(kind, new Count(tally.all, tally.toDead));
            }
        });
        return new ElectionCost(kinds.buildOrThrow());
    }

    private static final class Tally {
        private long all;
        private long toDead;
    }
}
