package dsim.algorithms.election.history;

import dsim.algorithm.MetricDefinition;
import dsim.algorithm.SharedAggregates;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// The metric `election.agreement`: the share of a run's time in which one node leads and all live nodes know it.
public final class AgreementShare implements Metric, StateSink {

    public static final String NAME = "election.agreement";

    private final BooleanSupplier hasMembers;
    private final BooleanSupplier isAgreed;
    private boolean hadMembers;
    private boolean wasAgreed;
    private long nowNanos;
    private long agreedNanos;

    /// Observes a run from its start. Both suppliers read an aggregate, which receives each event before this metric
    /// does.
    ///
    /// @param hasMembers whether any node takes part in an election; if none ever does, the metric has no value
    public AgreementShare(BooleanSupplier hasMembers, BooleanSupplier isAgreed) {
        this.hasMembers = hasMembers;
        this.isAgreed = isAgreed;
    }

    public static MetricDefinition definition(Function<SharedAggregates, Metric> share) {
        return new MetricDefinition(
                NAME,
                "share of the time in which all live nodes agree on a leader",
                MetricDefinition.Unit.RATIO,
                share);
    }

    @Override
    public void on(TraceEvent event) {
        advanceTo(event.timeNanos());
        hadMembers = hadMembers || hasMembers.getAsBoolean();
        wasAgreed = hadMembers && isAgreed.getAsBoolean();
    }

    @Override
    public void onEndOfRun(long endNanos) {
        advanceTo(endNanos);
    }

    private void advanceTo(long nanos) {
        agreedNanos += wasAgreed ? nanos - nowNanos : 0;
        nowNanos = nanos;
    }

    @Override
    public Measurement measurement() {
        return hadMembers && nowNanos > 0 ? Measurement.of(1, (double) agreedNanos / nowNanos) : Measurement.NONE;
    }
}
