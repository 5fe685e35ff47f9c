package dsim.algorithms.election.history;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.OptionalLong;

/// The metric `election.first`: the messages from the start of the first election until all live nodes agree and no
/// message is on its way, or else until the run ends. Acknowledgements and probes count, and are also parts of the
/// metric.
public final class FirstElection implements Metric {

    public static final String NAME = "election.first";

    /// The part that is 1 if the nodes have reached agreement, and otherwise 0.
    static final String AGREED = "agreed";

    /// The part with the time to agreement. A run without agreement lacks it.
    public static final String MILLIS = "millis";

    private static final ImmutableSet<Kind> KINDS = Sets.immutableEnumSet(Sets.union(
            STATE_CHANGES,
            ImmutableSet.of(Kind.SEND, Kind.DUPLICATE, Kind.DELIVER, Kind.DROP, Kind.TIMER, Kind.ACTION)));

    private final Leadership leadership;
    private final Class<?> messages;
    private final ImmutableMap<Class<?>, String> others;
    private final Multiset<Class<?>> sent = HashMultiset.create();
    private OptionalLong begunNanos = OptionalLong.empty();
    private OptionalLong agreedNanos = OptionalLong.empty();
    private long inFlight;
    private boolean isOver;

    /// Observes a run from its start.
    ///
    /// @param leadership receives each event before this metric does
    /// @param messages the type of all messages of the algorithm
    /// @param others the messages that the textbooks leave out, with the names of their parts
    public FirstElection(Leadership leadership, Class<?> messages, ImmutableMap<Class<?>, String> others) {
        this.leadership = leadership;
        this.messages = messages;
        this.others = others;
    }

    @Override
    public void on(TraceEvent event) {
        if (isOver) {
            return;
        }
        switch (event.kind()) {
            case SEND, DUPLICATE -> onMessage(event, 1);
            case DELIVER, DROP -> onMessage(event, -1);
            case OBSERVATION -> onChange(event);
            default -> {
                // A node that agrees may still send in the same handler, so only the next stimulus shows that the
                // election is over.
                isOver = agreedNanos.isPresent() && inFlight <= 0;
                if (!isOver) {
                    onChange(event);
                }
            }
        }
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        on(drop);
    }

    private void onMessage(TraceEvent event, int copies) {
        if (messages.isInstance(event.subject()) && !event.isRefusedAction()) {
            inFlight += copies;
            if (event.kind() == Kind.SEND && begunNanos.isPresent()) {
                sent.add(event.subject().getClass());
            }
        }
    }

    private void onChange(TraceEvent event) {
        if (begunNanos.isEmpty() && event.subject() instanceof ElectionObservation.ElectionStarted) {
            begunNanos = OptionalLong.of(event.timeNanos());
        }
        if (begunNanos.isEmpty() || !leadership.hasCommonLeader()) {
            agreedNanos = OptionalLong.empty();
        } else if (agreedNanos.isEmpty()) {
            agreedNanos = OptionalLong.of(event.timeNanos());
        }
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    @Override
    public Measurement measurement() {
        if (begunNanos.isEmpty()) {
            return Measurement.NONE;
        }
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        parts.put(AGREED, agreedNanos.isPresent() ? 1.0 : 0.0);
        if (agreedNanos.isPresent()) {
            parts.put(MILLIS, (agreedNanos.getAsLong() - begunNanos.getAsLong()) / 1e6);
        }
        others.forEach((type, name) -> parts.put(name, (double) sent.count(type)));
        return Measurement.of(1, sent.size(), parts.buildOrThrow());
    }
}
