package dsim.algorithms.chord.history;

import com.google.common.collect.ImmutableList;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.fault.FaultKind;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.Optional;

/// The condition `split-by-partition`: there are several rings, although the ring was whole when the first partition
/// began.
public final class SplitByPartition implements Condition, MessageSink {

    private final RingCheck separate;
    private boolean hasPartition;
    private boolean wasSplitBefore;

    public SplitByPartition(RingView ring) {
        this.separate = new RingCheck(ring, RingCheck::separateRings);
    }

    @Override
    public void on(TraceEvent event) {
        if (!hasPartition
                && event.kind() == TraceEvent.Kind.FAULT
                && event.faultKind().equals(FaultKind.PARTITION.toString())) {
            hasPartition = true;
            wasSplitBefore = separate.holds();
        }
    }

    @Override
    public boolean holds() {
        return hasPartition && !wasSplitBefore && separate.holds();
    }

    @Override
    public String explanation() {
        if (!hasPartition) {
            return "there was no partition";
        }
        return wasSplitBefore ? "the ring had fallen apart before the partition" : separate.explanation();
    }

    @Override
    public Optional<Judged> judged() {
        return separate.judged();
    }

    @Override
    public ImmutableList<TraceEvent> facts() {
        return separate.facts();
    }
}
