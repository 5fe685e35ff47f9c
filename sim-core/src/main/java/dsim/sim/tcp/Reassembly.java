package dsim.sim.tcp;

import java.util.ArrayDeque;

/// The receiving end of a flow: it delivers the writes in order. The time of arrival is known when a segment leaves, so
/// an event is needed only where there is something to deliver.
final class Reassembly {

    private final Flow.Connection connection;
    private final ArrayDeque<Write> undelivered = new ArrayDeque<>(1);

    /// The segments from the first one that is not on its way, in the order of their bytes.
    private final ArrayDeque<Segment> incomplete = new ArrayDeque<>(1);

    /// The segments before those have all arrived at this time, and complete so many writes.
    private long inOrderAt;

    private long completeWrites;
    private long arrivedBytes;

    Reassembly(Flow.Connection connection) {
        this.connection = connection;
    }

    void expect(Write write) {
        undelivered.add(write);
    }

    void expect(Segment segment) {
        incomplete.add(segment);
    }

    /// A segment has left and will arrive. It may close a gap, behind which others wait.
    void onItsWay(Segment segment) {
        segment.isOnItsWay = true;
        while (!incomplete.isEmpty() && incomplete.element().isOnItsWay) {
            Segment next = incomplete.remove();
            inOrderAt = Math.max(inOrderAt, next.arrivesAt);
            if (next.completeWrites > completeWrites || connection.readsParts()) {
                completeWrites = next.completeWrites;
                connection.schedule(inOrderAt, next.id, () -> deliverUpTo(next));
            }
        }
    }

    private void deliverUpTo(Segment segment) {
        while (!undelivered.isEmpty() && undelivered.element().number < segment.completeWrites) {
            undelivered.remove().onArrival();
        }
        Write begun = undelivered.peek();
        if (connection.readsParts() && begun != null && segment.end > Math.max(arrivedBytes, begun.start)) {
            begun.onPart((int) (segment.end - begun.start));
        }
        arrivedBytes = Math.max(arrivedBytes, segment.end);
    }

    /// Reports the writes that are not on their way as lost.
    void abandon(boolean hasTimedOut) {
        incomplete.clear();
        ArrayDeque<Write> lost = new ArrayDeque<>();
        while (!undelivered.isEmpty() && undelivered.getLast().number >= completeWrites) {
            lost.addFirst(undelivered.removeLast());
        }
        lost.forEach(write -> write.onLost(hasTimedOut));
    }
}
