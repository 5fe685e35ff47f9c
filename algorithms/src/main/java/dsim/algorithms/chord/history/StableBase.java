package dsim.algorithms.chord.history;

import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// `stable-base`: since the ring first had r + 1 members, r + 1 of them have stayed. The corrected protocol is proved
/// under this condition.
public final class StableBase implements Condition, StateSink {

    private final int size;
    private final RingView ring;
    private final Set<BigInteger> base = new HashSet<>();
    private long seenChanges;
    private long completeAtNanos = Long.MAX_VALUE;

    /// A condition.
    ///
    /// @param successors the length r of the successor lists
    public StableBase(RingView ring, int successors) {
        this.ring = ring;
        this.size = successors + 1;
    }

    @Override
    public void on(TraceEvent event) {
        if (ring.changes() == seenChanges) {
            return;
        }
        seenChanges = ring.changes();
        if (event.subject() instanceof Linked linked && event.timeNanos() <= completeAtNanos) {
            base.add(linked.self().id());
            completeAtNanos = base.size() >= size ? event.timeNanos() : Long.MAX_VALUE;
        }
        base.removeIf(id -> !ring.isMember(id));
    }

    @Override
    public boolean holds() {
        return completeAtNanos == Long.MAX_VALUE || base.size() >= size;
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(completeAtNanos == Long.MAX_VALUE ? 0 : base.size(), "member"));
    }

    @Override
    public String explanation() {
        return base.size() + " of the first members have stayed, where " + size + " are needed";
    }
}
