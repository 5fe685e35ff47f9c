package dsim.live;

import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.fault.FaultSchedule;
import dsim.network.DropReason;
import dsim.trace.Call;
import dsim.trace.TraceEvent.Kind;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Reports what a node does in a step: as trace events, and to the recorder if there is one.
final class StepLog {

    /// A longer effect is recorded as its first half and a hash.
    private static final int EFFECT_LENGTH_MAX = 2000;

    private final String name;
    private final Address address;
    private final LiveTrace trace;
    private final Optional<StepSink> recorder;
    private final List<String> effects = new ArrayList<>();
    private long now;

    StepLog(String name, Address address, LiveTrace trace, Optional<StepSink> recorder) {
        this.name = name;
        this.address = address;
        this.trace = trace;
        this.recorder = recorder;
    }

    void begin(long at) {
        now = at;
    }

    /// The time of the current step, in nanoseconds since the run began.
    long now() {
        return now;
    }

    /// Ends the step, and records it.
    ///
    /// @param clock the wall clock time that the actor has read, if it has
    /// @param cause the cause for which a connection has ended in this step
    void end(Supplier<Input> input, Optional<Instant> clock, Optional<DisconnectCause> cause) {
        if (recorder.isPresent()) {
            Step step = new Step(name, now, input.get(), clock, ImmutableList.copyOf(effects));
            effects.clear();
            if (cause.isPresent()) {
                recorder.get().onEnded(step, cause.get());
            } else {
                recorder.get().on(step);
            }
        }
    }

    boolean isRecorded() {
        return recorder.isPresent();
    }

    /// Records an effect: a line of text.
    void effect(Supplier<String> line) {
        if (recorder.isPresent()) {
            String text = line.get();
            effects.add(
                    text.length() <= EFFECT_LENGTH_MAX
                            ? text
                            : text.substring(0, EFFECT_LENGTH_MAX / 2) + "... of " + text.length() + " characters, "
                                    + hash(text.getBytes(StandardCharsets.UTF_8)));
        }
    }

    static String hash(byte[] bytes) {
        return Hashing.murmur3_128().hashBytes(bytes).toString().substring(0, 16);
    }

    void emit(Kind kind, Object subject) {
        trace.emit(kind, now, address, subject);
    }

    void fault(Kind kind, String text) {
        trace.fault(kind, now, "", text, ImmutableList.of());
    }

    void faultOfNetwork(Kind kind, FaultSchedule.Entry entry, ImmutableList<ImmutableList<Address>> parts) {
        trace.fault(kind, now, entry.fault().kind().toString(), entry.text(), parts);
    }

    /// Reports a client's request to a node that is down.
    void refused(Address client, Object request) {
        trace.refused(now, client, address, request);
    }

    /// Runs code that reports an event of a TCP connection.
    void during(Optional<Call> call, Runnable reporting) {
        trace.during(call, reporting);
    }

    void sent(Address to, Object message, int bytes) {
        trace.emit(Kind.SEND, now, address, to, message, bytes, "");
    }

    void duplicated(Address to, Object message, int bytes) {
        trace.emit(Kind.DUPLICATE, now, address, to, message, bytes, "");
    }

    void delivered(Address from, Object message) {
        trace.emit(Kind.DELIVER, now, address, from, message, 0, "");
    }

    void disconnected(Address peer, DisconnectReason reason, Optional<DisconnectCause> cause) {
        trace.disconnected(now, address, peer, reason, cause);
    }

    void refusedAfterClose(Call call) {
        trace.refusedAfterClose(now, call);
    }

    void droppedOutbound(Address to, Object message, DropReason reason) {
        trace.emit(Kind.DROP, now, address, to, message, 0, reason.toString());
    }

    void droppedInbound(Address from, Object message, int bytes, DropReason reason) {
        trace.emit(Kind.DROP, now, from, address, message, bytes, reason.toString());
    }
}
