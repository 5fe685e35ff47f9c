package dsim.algorithms.clocks.protocol;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.wire.AnyRequest;
import dsim.algorithms.clocks.wire.CristianMessage;
import dsim.algorithms.clocks.wire.CristianMessage.TimeReply;
import dsim.algorithms.clocks.wire.CristianMessage.TimeRequest;
import dsim.algorithms.clocks.wire.TimeFormat;
import dsim.codec.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Answers each request with what its clock shows.
///
/// `serve clock --dialect epoch` answers any request with the seconds since 1970. If a client connects and sends
/// nothing, the server answers after 200 ms. Its answer contains the time that its clock showed halfway through this
/// wait, so the client still gets the right result by adding half of the round trip.
public final class TimeServer implements Actor<CristianMessage, TimeServer.Timer> {

    public enum Timer {
        SAMPLE,

        /// The client that has been silent longest gets the time without a request.
        NO_REQUEST
    }

    public record Config(
            @Param(value = "error added to the clock it reports", byDefault = "0s", min = "-87600h", max = "2190000h")
            Duration offset,

            @Param(
                    value = "in the dialect epoch, answers any text, and also a client that stays silent for this long",
                    absent = "never",
                    min = "1ms")
            Optional<Duration> unaskedAfter,

            TimeFormat format) {

        boolean answersUnasked() {
            return format.dialect() == TimeFormat.Dialect.EPOCH && unaskedAfter.isPresent();
        }

        public Transport<CristianMessage> transport() {
            return answersUnasked() ? new AnyRequest() : format.transport();
        }
    }

    private final Config config;
    private final Context<CristianMessage, Timer> context;

    /// Since when clients are connected without a request, by uptime; the earliest first.
    private final Map<Address, Duration> silent = new LinkedHashMap<>();

    public TimeServer(GroupContext<Config> group, Context<CristianMessage, Timer> context) {
        this.config = group.config();
        this.context = context;
    }

    @Override
    public void onStart() {
        onTimer(Timer.SAMPLE);
    }

    private Instant read() {
        Instant clock = context.now().plus(config.offset());
        context.emit(new ClockRead(clock, Optional.empty()));
        return clock;
    }

    @Override
    public void onMessage(Address client, CristianMessage message) {
        if (message.equals(AnyRequest.CONNECTED) && config.answersUnasked()) {
            silent.put(client, context.uptime());
            answerSilent();
        } else if (message instanceof TimeRequest request) {
            answer(client, new TimeReply(request.attempt(), read()));
        }
    }

    private void answer(Address client, TimeReply reply) {
        silent.remove(client);
        context.send(client, reply);
        context.close(client);
    }

    /// A client adds half of its round trip, which includes the wait. So it gets the time at the middle of the wait.
    private void answerSilent() {
        Duration patience = config.unaskedAfter().orElseThrow();
        for (Map.Entry<Address, Duration> client : ImmutableMap.copyOf(silent).entrySet()) {
            Duration waited = context.uptime().minus(client.getValue());
            if (waited.compareTo(patience) < 0) {
                context.setTimer(Timer.NO_REQUEST, patience.minus(waited));
                return;
            }
            answer(client.getKey(), new TimeReply(0, read().minusNanos(waited.toNanos() / 2)));
        }
    }

    @Override
    public void onDisconnect(Address client, DisconnectReason why) {
        if (why != DisconnectReason.CLOSED) { // one that has only closed its side still reads
            silent.remove(client);
        }
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer == Timer.NO_REQUEST) {
            answerSilent();
            return;
        }
        read();
        context.setTimer(Timer.SAMPLE, ClockDiscipline.SAMPLE);
    }
}
