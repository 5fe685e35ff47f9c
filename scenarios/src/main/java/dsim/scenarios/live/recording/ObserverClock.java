package dsim.scenarios.live.recording;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.run.record.BrokenRecordException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.LongSupplier;

/// The clock with which the observer of a live command measures how fast something was, such as the reaction to a
/// quote. A recording stores the readings of each step, so that the replay reports the times of the live run.
/// Recordings before release 0.10.0 contain no readings, so their replay measures itself.
public final class ObserverClock implements LongSupplier {

    private static final String FIELD = "observerClock";

    private final LongSupplier real;
    private final Queue<Long> toRecord = new ArrayDeque<>();
    private final Queue<Long> toReplay = new ArrayDeque<>();
    private long originNanos;
    private boolean isRecorded;

    /// Creates a clock that begins at zero.
    public ObserverClock(LongSupplier real) {
        this.real = real;
        this.originNanos = real.getAsLong();
    }

    @Override
    public synchronized long getAsLong() {
        long now = real.getAsLong();
        if (!toReplay.isEmpty()) {
            originNanos = now - toReplay.remove();
        }
        if (isRecorded) {
            toRecord.add(now - originNanos);
        }
        return now - originNanos;
    }

    /// From now on, keeps each reading for [#takeReadings].
    synchronized void beginRecording() {
        isRecorded = true;
    }

    /// Removes the readings since the previous step, and returns them as a field for the line of the present step.
    synchronized ImmutableMap<String, Object> takeReadings() {
        ImmutableList<Long> readings = ImmutableList.copyOf(toRecord);
        toRecord.clear();
        return readings.isEmpty() ? ImmutableMap.of() : ImmutableMap.of(FIELD, readings);
    }

    /// Lets the next readings return the values in the line of a step.
    synchronized void replay(Map<?, ?> step) throws BrokenRecordException {
        toReplay.clear();
        if (step.get(FIELD) instanceof List<?> readings) {
            for (Object reading : readings) {
                if (!(reading instanceof Number nanos)) {
                    throw new BrokenRecordException("'" + FIELD + "' must be a list of numbers");
                }
                toReplay.add(nanos.longValue());
            }
        }
    }
}
