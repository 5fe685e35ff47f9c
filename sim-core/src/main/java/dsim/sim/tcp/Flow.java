package dsim.sim.tcp;

import static dsim.sim.tcp.Segment.NEVER;

import dsim.network.DeliveryTimes;
import dsim.network.Network;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One direction of a TCP connection. Its writes pass the network in segments, as fast as three limits allow: the
/// [CongestionWindow], the buffers, and the rate of the lines.
///
/// The network says at once whether and when a segment arrives. The sender acts on that only when a real one could: at
/// the acknowledgement, at the acknowledgement of a later segment, or at a timeout. Acknowledgements are never lost and
/// use no bandwidth, so they are times, not packets. The flow wakes up for one only if it waits for it. Model and
/// limits: `docs/network.md`.
///
/// Each transfer keeps only two segments in the network's queue, so several transfers share the bandwidth between them.
/// If the link is cut, bytes that have not left the sender yet do not get through.
///
/// Unlike a real sender, this sender knows which segments are lost. It therefore never repeats a segment that is only
/// late or out of order.
public final class Flow {

    /// The size to which Linux lets a send buffer grow (`tcp_wmem`).
    public static final int SEND_BUFFER_BYTES = 4 << 20;

    /// The smallest buffer: two segments.
    public static final int BUFFER_BYTES_MIN = 2 * Segment.BYTES_MAX;

    /// At most this many segments wait for a line, as with Linux's small queues. The others stay here, so that flows
    /// take turns.
    private static final int QUEUED_MAX = 2;

    private static final Comparator<Segment> FIRST_BYTES_FIRST = Comparator.<Segment>comparingLong(
                    segment -> segment.end)
            .thenComparingLong(segment -> segment.completeWrites);

    /// The services that a flow needs from its connection and from the simulation.
    public interface Connection {

        long now();

        /// Schedules a task. The key orders the tasks of one instant.
        void schedule(long atNanos, long key, Runnable task);

        /// How long the sender tries while nothing gets through.
        long patienceNanos();

        /// Whether the receiver wants the first bytes of a write before it is complete.
        boolean readsParts();

        /// Whether the sending side has failed.
        boolean isOver();

        void onRetransmission();

        /// The sender has given up.
        void onTimeout();

        /// The sender has bytes for which the receiver has no room.
        default void onWindowClosed() {}
    }

    private final Network network;
    private final int from;
    private final int to;
    private final Connection connection;
    private final DeliveryTimes times = new DeliveryTimes();
    private final CongestionWindow window = new CongestionWindow();
    private final SendQueue unsent = new SendQueue();
    private final Reassembly receiver;

    /// Transmitted, and neither acknowledged nor known to be lost, in the order of transmission.
    private final ArrayDeque<Segment> inFlight = new ArrayDeque<>(1);

    /// The sent segments that still wait in the queue of a line.
    private final List<Segment> queued = new ArrayList<>();

    /// The number of those that will not arrive.
    private int unnoticedLosses;

    private final TreeSet<Segment> toRepeat = new TreeSet<>(FIRST_BYTES_FIRST);

    private long acknowledgedBytes;
    private long lastAcknowledgedAt;
    private int timeoutsInARow;
    private long giveUpAt = NEVER;
    private long wakeUpAt = NEVER;

    /// Orders the wake-up among other events of its instant.
    private long key;

    private int sendBuffer = SEND_BUFFER_BYTES;
    private int receiveBuffer = Integer.MAX_VALUE;

    /// The number of bytes in the flow that the receiver has read or has room for.
    private long receivable = Long.MAX_VALUE;

    /// The writer that waits for room in the send buffer.
    private @Nullable Runnable onRoom;

    /// A flow between the nodes with these indexes.
    public Flow(Network network, int from, int to, Connection connection) {
        this.network = network;
        this.from = from;
        this.to = to;
        this.connection = connection;
        this.receiver = new Reassembly(connection);
    }

    /// Counts a segment as in flight that was sent before this flow was created.
    void awaitAcknowledgement(long atNanos) {
        if (atNanos > connection.now()) {
            Segment earlier = new Segment(0, 0, 0, 0, Optional.empty());
            earlier.acknowledgedAt = atNanos;
            inFlight.add(earlier);
            earlier.number = window.onTransmission();
        }
    }

    // ---- sending

    /// Takes a write, also if the send buffer has no [#room] for it.
    public void write(Write write) {
        takeAcknowledgements();
        if (inFlight.isEmpty() && window.hasGrown()) {
            window.onPause((connection.now() - lastAcknowledgedAt) / timeoutNanos(write.id));
        }
        boolean isAlone = !hasMoreToSend() && write.bytes <= Segment.BYTES_MAX;
        key = ~write.id;
        unsent.add(write);
        receiver.expect(write);
        if (connection.isOver()) {
            abort();
        } else if (isAlone && maySend()) {
            transmit(nextSegment(), /* isBulk= */ false);
        }
        proceed();
    }

    private void proceed() {
        while (queued.size() < QUEUED_MAX && maySend()) {
            transmit(nextSegment(), /* isBulk= */ true);
            window.onTransfer(inFlight.size());
        }
        wakeUpAt(nextEventAt());
        if (blockedAtByte() > 0) {
            connection.onWindowClosed();
        }
    }

    private boolean hasMoreToSend() {
        return !unsent.isEmpty() || !toRepeat.isEmpty();
    }

    private boolean maySend() {
        return hasMoreToSend() && !window.isFull(inFlight.size()) && (!toRepeat.isEmpty() || buffersHoldNextSegment());
    }

    private boolean buffersHoldNextSegment() {
        return unsent.nextEnd() <= Math.min(receivable, acknowledgedBytes + Math.min(sendBuffer, receiveBuffer));
    }

    private Segment nextSegment() {
        if (!toRepeat.isEmpty()) {
            connection.onRetransmission();
            Segment lost = toRepeat.first();
            toRepeat.remove(lost);
            return lost;
        }
        Segment segment = unsent.take();
        receiver.expect(segment);
        return segment;
    }

    private void transmit(Segment segment, boolean isBulk) {
        inFlight.add(segment);
        segment.number = window.onTransmission();
        if (segment.transmissions == 0 && segment.faults.isPresent()) {
            segment.faults.get().accept(() -> route(segment, isBulk));
        } else {
            route(segment, isBulk);
        }
        if (segment.leavesAt > connection.now()) {
            queued.add(segment);
        } else if (!segment.isLost()) {
            receiver.onItsWay(segment);
        }
    }

    private void route(Segment segment, boolean isBulk) {
        long id = segment.id + segment.transmissions++;
        network.route(from, to, connection.now(), id, segment.bytes + Segment.HEADER_BYTES, isBulk, times);
        segment.leavesAt = times.leavesAt();
        if (times.copies() == 0) {
            lose(segment);
        } else {
            segment.arrivesAt = times.first();
            segment.acknowledgedAt = segment.arrivesAt + network.latencyNanos(to, from, ~id);
        }
    }

    private void lose(Segment segment) {
        segment.arrivesAt = NEVER;
        unnoticedLosses++;
    }

    // ---- as time passes

    private long nextEventAt() {
        long leavesAt = NEVER;
        for (Segment segment : queued) {
            leavesAt = Math.min(leavesAt, segment.leavesAt);
        }
        boolean awaitsAnswer = unnoticedLosses > 0 || onRoom != null || (hasMoreToSend() && queued.size() < QUEUED_MAX);
        if (!awaitsAnswer || inFlight.isEmpty()) {
            return leavesAt;
        }
        Segment arriving = firstArriving();
        return Math.min(leavesAt, arriving == null ? timeoutAt() : arriving.acknowledgedAt);
    }

    private void wakeUpAt(long atNanos) {
        if (atNanos < wakeUpAt) {
            wakeUpAt = Math.max(atNanos, connection.now());
            connection.schedule(wakeUpAt, key, this::onWakeUp);
        }
    }

    private void onWakeUp() {
        if (connection.now() < wakeUpAt) {
            return; // an earlier wake-up has taken its place
        }
        wakeUpAt = NEVER;
        if (connection.isOver()) {
            abort();
            return;
        }
        takeAcknowledgements();
        if (!inFlight.isEmpty() && firstArriving() == null && timeoutAt() <= connection.now()) {
            onTimeout();
        }
        proceed();
        Runnable writer = onRoom;
        if (writer != null && freeBytes() >= sendBuffer / 3) {
            onRoom = null;
            writer.run();
        }
    }

    /// A cut that has begun while a segment waited for its line drops it.
    private boolean tryToLeave(Segment segment) {
        if (segment.leavesAt > connection.now()) {
            return false;
        } else if (!segment.isLost() && network.cuts(from, to, connection.now())) {
            lose(segment);
        } else if (!segment.isLost()) {
            receiver.onItsWay(segment);
        }
        return true;
    }

    /// Takes those that have arrived by now. Each also shows that the segments before it without one are lost.
    private void takeAcknowledgements() {
        queued.removeIf(this::tryToLeave);
        for (Segment arrived = firstArriving();
                arrived != null && arrived.acknowledgedAt <= connection.now();
                arrived = firstArriving()) {
            while (inFlight.element() != arrived) {
                window.onLoss(noticeLoss().number);
            }
            inFlight.remove();
            window.onAcknowledgement(arrived.number, hasMoreToSend());
            acknowledgedBytes += arrived.bytes;
            lastAcknowledgedAt = Math.max(lastAcknowledgedAt, arrived.acknowledgedAt);
            timeoutsInARow = 0;
            giveUpAt = NEVER;
        }
    }

    private @Nullable Segment firstArriving() {
        if (unnoticedLosses == 0) {
            return inFlight.peek();
        }
        for (Segment segment : inFlight) {
            if (!segment.isLost()) {
                return segment;
            }
        }
        return null;
    }

    private Segment noticeLoss() {
        Segment lost = inFlight.remove();
        unnoticedLosses--;
        queued.remove(lost);
        toRepeat.add(lost);
        return lost;
    }

    // ---- when all segments in flight are lost

    private long timeoutNanos(long id) {
        long roundTrip = network.latencyNanos(from, to, id) + network.latencyNanos(to, from, ~id);
        return Retransmission.timeoutNanos(roundTrip, timeoutsInARow);
    }

    private long silentSince() {
        return Math.max(lastAcknowledgedAt, inFlight.element().leavesAt);
    }

    private long timeoutAt() {
        return Math.min(giveUpAt, silentSince() + timeoutNanos(inFlight.element().id));
    }

    /// The sender makes a last attempt when its patience ends.
    private void onTimeout() {
        if (silentSince() >= giveUpAt) {
            end(/* hasTimedOut= */ true);
            connection.onTimeout();
            return;
        }
        giveUpAt = Math.min(giveUpAt, silentSince() + connection.patienceNanos());
        window.onTimeout(timeoutsInARow++ == 0);
        while (!inFlight.isEmpty()) {
            noticeLoss();
        }
    }

    /// Sends nothing more. Segments that are already in the network still arrive.
    public void abort() {
        end(/* hasTimedOut= */ false);
    }

    private void end(boolean hasTimedOut) {
        queued.stream().filter(segment -> !segment.isLost()).forEach(receiver::onItsWay);
        queued.clear();
        inFlight.clear();
        toRepeat.clear();
        unsent.clear();
        unnoticedLosses = 0;
        onRoom = null;
        receiver.abandon(hasTimedOut);
    }

    // ---- buffers

    public void setSendBuffer(int bytes) {
        sendBuffer = bytes;
        if (!unsent.isEmpty()) {
            wakeUpAt(connection.now());
        }
    }

    /// The free bytes of the send buffer, which holds each byte until it is acknowledged.
    public int room() {
        takeAcknowledgements();
        return (int) Math.max(0, freeBytes());
    }

    /// The time since which no segment has been waiting for its acknowledgement; the present time if one is waiting.
    public long idleSince() {
        takeAcknowledgements();
        return inFlight.isEmpty() ? lastAcknowledgedAt : connection.now();
    }

    private long freeBytes() {
        return sendBuffer - (unsent.written() - acknowledgedBytes);
    }

    /// Runs a task once a third of the send buffer is free, as Linux wakes a writer.
    public void awaitRoom(Runnable writer) {
        onRoom = writer;
        wakeUpAt(connection.now());
    }

    /// The receiver has read so many bytes in all, from a buffer of this size. A sender that waits for it is notified.
    public void setReceiveWindow(long readBytes, int bufferBytes) {
        boolean wasClosed = !unsent.isEmpty() && !buffersHoldNextSegment();
        receivable = readBytes + bufferBytes;
        receiveBuffer = bufferBytes;
        if (wasClosed) {
            wakeUpAt(connection.now() + network.latencyNanos(to, from, key + readBytes));
        }
    }

    /// Whether a writer waits for room that only a read of the receiver can make.
    public boolean isStalled() {
        return onRoom != null && unsent.nextEnd() > receivable;
    }

    /// The first byte for which the receiver has no room, if that holds up the next segment, or else 0. Later writes do
    /// not change it.
    public long blockedAtByte() {
        return !unsent.isEmpty() && unsent.nextEnd() > receivable ? receivable + 1 : 0;
    }

    /// Whether all that was written can arrive although the receiver reads nothing more.
    public boolean fitsReceiveWindow() {
        return unsent.written() <= receivable;
    }
}
