package dsim.algorithms.arbitrage.exchange;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.FellBehind;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Follow;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Heartbeat;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Pong;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Suspended;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.codec.WebSocket;
import dsim.testkit.RecordingContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The session keeps to the limits that the exchanges document.
class ExchangeSessionTest implements ExchangeSession.Listener {

    private enum Timer {
        CONNECTED,
        TICK
    }

    private final RecordingContext<FeedMessage, Timer> context = new RecordingContext<>(Address.of("detector", 1));
    private final List<Pair> lost = new ArrayList<>();
    private final ImmutableList<Pair> pairs = IntStream.range(0, 1024)
            .mapToObj(i -> Pair.parse("币安" + i + "/USDT"))
            .collect(ImmutableList.toImmutableList());
    private final WebSocket url = WebSocket.parse("ws://127.0.0.1:9/stream");
    private final ExchangeSession<Timer> session = new ExchangeSession<>(
            new ExchangeConfig(Optional.of(Exchange.BINANCE), Optional.of(url), Optional.empty(), Optional.of(pairs)),
            url.server(),
            Duration.ofSeconds(3),
            context,
            new ExchangeSession.Timers<>(Timer.CONNECTED, Timer.TICK),
            this);

    @Override
    public void onPrices(List<Ticker> tickers) {}

    @Override
    public void onLost(List<Pair> more) {
        lost.addAll(more);
    }

    private void tick() {
        context.runOut(Timer.TICK);
        session.onTick();
    }

    /// Kraken bans about 150 connections in ten minutes.
    @ParameterizedTest
    @ValueSource(ints = {0, 2, 31})
    @Tag("proof")
    void staysBelowTheLimitOfConnections(int secondsUntilDrop) {
        int connections = 0;
        while (context.uptime().toMinutes() < 10) {
            connections++;
            session.onConnected();
            context.passTime(Duration.ofSeconds(secondsUntilDrop));
            session.onDisconnect(DisconnectReason.RESET);
            tick();
        }

        assertTrue(connections >= 10 && connections <= 30, connections + " connections");
    }

    @Test
    void waitsFiveSecondsAfterMaintenance() {
        session.onConnected();

        session.onMessage(new Suspended("maintenance"));

        assertEquals(Duration.ofSeconds(5), context.timers().get(Timer.TICK));
        assertEquals(pairs, lost);
    }

    @Test
    void subscribesInSmallSlowRequestsAndKeepsAQuietMarket() {
        List<Pair> followed = new ArrayList<>();
        session.onConnected();
        for (int second = 0; second < 60; second++) {
            List<RecordingContext.Effect.Sent> sent = context.take(RecordingContext.Effect.Sent.class);
            assertTrue(sent.size() <= 2);
            for (RecordingContext.Effect.Sent each : sent) {
                if (each.message() instanceof Follow follow) {
                    assertTrue(new BinanceCodec().write(follow).getBytes(StandardCharsets.UTF_8).length <= 4096);
                    followed.addAll(follow.pairs());
                } else {
                    session.onMessage(new Pong());
                }
            }
            tick();
        }

        assertEquals(pairs, followed);
        assertEquals(List.of(), lost);
    }

    @Test
    void reportsThatAPongWaitsAfterOtherMessages() {
        session.onConnected();
        session.onMessage(new Pong());
        for (int second = 1; second <= 10; second++) { // the second ping leaves after 2 s
            tick();
            session.onMessage(new Heartbeat());
        }
        context.take();

        session.onMessage(new Pong());

        assertEquals(List.of(new RecordingContext.Effect.Noted(new FellBehind(Duration.ofSeconds(8)))), context.take());
        assertEquals(List.of(), lost);
    }
}
