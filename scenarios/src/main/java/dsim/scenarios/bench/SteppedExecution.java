package dsim.scenarios.bench;

import java.util.function.LongConsumer;

/// Advances the virtual time of a workload, and counts the operations meanwhile.
final class SteppedExecution implements Workload.Execution {

    /// Counts the operations of all nodes.
    static final class Counter {
        long count;
    }

    private final Counter operations;
    private final LongConsumer run;
    private final long stepNanos;
    private long until;

    /// Creates a workload.
    ///
    /// @param run advances virtual time to an instant in nanoseconds
    /// @param begin the instant from which operations are measured
    SteppedExecution(Counter operations, LongConsumer run, long stepNanos, long begin) {
        this.operations = operations;
        this.run = run;
        this.stepNanos = Math.max(1, stepNanos);
        this.until = begin;
        run.accept(begin);
    }

    @Override
    public long advance() {
        long before = operations.count;
        until += stepNanos;
        run.accept(until);
        return operations.count - before;
    }
}
