package dsim.algorithms.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;

/**
 * Never two live leaders: {@code at-most-one-leader}. A handover by messages is not instantaneous, so an overlap is allowed up to a
 * bound.
 */
public final class AtMostOneLeader implements Condition {

    private static final double NANOS = 1e9;

    /** All kinds except those that an actor causes while it handles another event: no time passes before them. */
    private static final ImmutableSet<Kind> KINDS = Sets.immutableEnumSet(
            Sets.difference(ALL_KINDS, EnumSet.of(Kind.SEND, Kind.TIMER_SET, Kind.TIMER_CANCEL, Kind.PERSIST)));

    /** Start of an overlap that does not exist. */
    private static final long NEVER = Long.MAX_VALUE;

    private final Leadership leadership;
    private final long handoverNanos;
    private long nowNanos;
    private long overlapSinceNanos = NEVER;
    private long longestNanos;
    private Optional<TraceEvent> cause = Optional.empty();

    /**
     * Observes a run from its start.
     *
     * @param leadership receives each event before this condition does
     * @param handover how long two nodes may lead at once during a handover
     * @throws IllegalArgumentException if it is negative
     */
    public AtMostOneLeader(Leadership leadership, Duration handover) {
        if (handover.isNegative()) {
            throw new IllegalArgumentException("the duration of a handover must not be negative: " + handover);
        }
        this.leadership = leadership;
        this.handoverNanos = handover.toNanos();
    }

    @Override
    public void on(TraceEvent event) {
        nowNanos = event.timeNanos();
        longestNanos = Math.max(longestNanos, nowNanos - overlapSinceNanos);
        if (STATE_CHANGES.contains(event.kind())) {
            onStateChange(event);
        }
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    private void onStateChange(TraceEvent event) {
        long since = leadership.leadingSinceNanos().size() < 2
                ? NEVER
                : ImmutableList.copyOf(leadership.leadingSinceNanos().values()).get(1);
        if (since != overlapSinceNanos) {
            overlapSinceNanos = since;
            cause = Optional.of(event.copy());
        }
    }

    @Override
    public boolean holds() {
        return nowNanos - overlapSinceNanos <= handoverNanos;
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(leadership.statuses().size() < 2 ? 0 : leadership.takeovers(), "takeover"));
    }

    @Override
    public ImmutableList<Address> involved() {
        return leadership.holders();
    }

    @Override
    public String explanation() {
        ImmutableList<Address> leaders = leadership.holders();
        if (leadership.takeovers() == 0 || leadership.statuses().size() < 2) {
            return leadership.takeovers() == 0 ? "no node ever led" : "one node was alone";
        }
        return holds()
                ? "a node took the lead " + Numbers.counted(leadership.takeovers(), "time")
                        + "; two leaders for at most " + seconds(longestNanos) + " s; " + seconds(handoverNanos)
                        + " s are allowed for a handover"
                : leadership.name(leaders.get(0)) + " and " + leadership.name(leaders.get(1)) + " have both led since "
                        + seconds(overlapSinceNanos) + " s, but only " + seconds(handoverNanos)
                        + " s are allowed for a handover";
    }

    private static String seconds(long nanos) {
        return Numbers.fixed(nanos / NANOS, 3);
    }

    @Override
    public Optional<TraceEvent> cause() {
        return cause;
    }

    @Override
    public Address node() {
        ImmutableList<Address> leaders = leadership.holders();
        return leaders.size() < 2 ? TraceEvent.noNode() : leaders.get(1);
    }

    @Override
    public String advice() {
        return "Run at least two nodes until an election has ended";
    }
}
