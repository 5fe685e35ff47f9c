package dsim.algorithms.arbitrage.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.exchange.ExchangeConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig.Clock;
import dsim.algorithms.arbitrage.protocol.ArbitrageDetector.Timer;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedAhead;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedResumed;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.Reason;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.SubscriptionSent;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Subscribe;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ArbitrageDetectorTest {

    private static final Address SELF = Address.of("127.0.0.1", 4711);
    private static final Address FEED = Address.of("10.0.0.1", 50403);
    private static final Address OTHER_PORT = Address.of("10.0.0.1", 48040);
    private static final Duration RENEW = Duration.ofMinutes(9);
    private static final Duration SILENCE = Duration.ofSeconds(3);

    private final RecordingContext<FeedMessage, Timer> context = new RecordingContext<>(SELF);
    private ArbitrageDetector detector = detector(Clock.OWN);

    private ArbitrageDetector detector(Clock clock) {
        return detector(clock, Optional.empty(), false);
    }

    private ArbitrageDetector detector(Clock clock, Optional<Duration> warnAhead, boolean backsOff) {
        return new ArbitrageDetector(
                new ArbitrageConfig(
                        Optional.of(FEED),
                        ExchangeConfig.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        RENEW,
                        SILENCE,
                        QuoteBoardTest.RULES,
                        clock,
                        ArbitrageConfig.Search.INCREMENTAL,
                        warnAhead,
                        backsOff,
                        true,
                        true),
                context);
    }

    private static Quotes quotes(long micros) {
        return Quotes.of(ImmutableList.of(
                quote(micros, "EUR", "USD", 1.1), quote(micros, "GBP", "USD", 1.25), quote(micros, "EUR", "GBP", 0.9)));
    }

    private static Quote quote(long micros, String base, String in, double price) {
        return new Quote(micros, Currency.of(base), Currency.of(in), price);
    }

    private List<Object> notes() {
        return context.take(Noted.class).stream()
                .map(noted -> (Object) noted.fact())
                .toList();
    }

    private Cycle cycle(List<Object> notes) {
        return notes.stream()
                .filter(CycleFound.class::isInstance)
                .map(note -> ((CycleFound) note).cycle())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void subscribesWithItsOwnAddress() {
        detector.onStart();

        assertEquals(
                List.of(new Sent(FEED, new Subscribe(SELF))),
                context.take().stream().filter(Sent.class::isInstance).toList());
        assertEquals(ImmutableMap.of(Timer.RENEWAL, RENEW, Timer.SILENCE_TIMEOUT, SILENCE), context.timers());
    }

    @Test
    void renewsItsSubscription() {
        detector.onStart();
        context.take();

        detector.onTimer(context.runOut(Timer.RENEWAL));

        assertEquals(List.of(new SubscriptionSent(FEED, Reason.RENEWAL)), notes());
        assertEquals(RENEW, context.timers().get(Timer.RENEWAL));
    }

    @Test
    void acceptsQuotesFromAnotherPortOfTheFeed() {
        detector.onStart();
        context.take();

        detector.onMessage(OTHER_PORT, quotes(0));

        List<Object> notes = notes();
        assertEquals(List.of(new QuotesReceived(3, 0, 0, 0, 0), new CycleFound(cycle(notes))), notes);
        assertEquals("USD → EUR → GBP → USD", cycle(notes).route());
        assertEquals(Duration.ofNanos(1_500_000_001), context.timers().get(Timer.QUOTE_EXPIRY));
    }

    @Test
    void reportsTheEndAndDurationOfACycle() {
        detector.onStart();
        context.passTime(Duration.ofMillis(500));
        detector.onMessage(OTHER_PORT, quotes(0));
        Cycle cycle = cycle(notes());

        detector.onTimer(context.runOut(Timer.QUOTE_EXPIRY));

        assertEquals(List.of(new CycleEnded(cycle, Duration.ofNanos(1_000_000_001), true)), notes());
        assertEquals(false, context.timers().containsKey(Timer.QUOTE_EXPIRY));
    }

    @Test
    void reportsASilentFeedAndSubscribesAgain() {
        detector.onStart();
        detector.onMessage(OTHER_PORT, quotes(0));
        context.take();

        detector.onTimer(context.runOut(Timer.SILENCE_TIMEOUT));
        context.passTime(Duration.ofSeconds(1));
        detector.onMessage(OTHER_PORT, quotes(4_000_000));

        List<Object> notes = notes();
        assertEquals(
                List.of(
                        new FeedSilent(SILENCE),
                        new SubscriptionSent(FEED, Reason.SILENCE),
                        new FeedResumed(Duration.ofSeconds(4))),
                notes.subList(0, 3));
    }

    @Test
    void acceptsEarlierTimestampsFromARestartedFeed() {
        detector = detector(Clock.FEED);
        detector.onStart();
        detector.onMessage(OTHER_PORT, quotes(9_000_000));
        detector.onTimer(context.runOut(Timer.SILENCE_TIMEOUT));
        context.take();

        detector.onMessage(OTHER_PORT, quotes(1_000_000));

        assertEquals(new QuotesReceived(3, 0, 0, 0, 0), notes().get(1));
    }

    @Test
    void countsDroppedQuotes() {
        detector.onStart();
        context.passTime(Duration.ofSeconds(100));
        detector.onMessage(OTHER_PORT, quotes(100_000_000));
        context.take();

        detector.onMessage(
                OTHER_PORT,
                new Quotes(
                        ImmutableList.of(
                                quote(99_000_000, "EUR", "USD", 2),
                                quote(98_000_000, "USD", "CHF", 1),
                                quote(100_000_000, "USD", "JPY", 100)),
                        7));

        assertEquals(List.of(new QuotesReceived(1, 1, 1, 7, 0)), notes());
    }

    @Test
    void findsNothingWithAClockThatIsFarAhead() {
        context.setNow(Instant.ofEpochSecond(2));
        detector.onStart();
        context.take();

        detector.onMessage(OTHER_PORT, quotes(0));

        assertEquals(List.of(new QuotesReceived(0, 3, 0, 0, 0)), notes());
    }

    @Test
    void canUseTheClockOfTheFeed() {
        context.setNow(Instant.ofEpochSecond(2));
        detector = detector(Clock.FEED);
        detector.onStart();
        context.take();

        detector.onMessage(OTHER_PORT, quotes(0));
        assertEquals(new QuotesReceived(3, 0, 0, 0, 0), notes().get(0));

        context.passTime(Duration.ofMillis(1501));
        detector.onTimer(Timer.QUOTE_EXPIRY);
        assertEquals(
                1, notes().stream().filter(CycleEnded.class::isInstance).count(), "time goes on without datagrams");
    }

    @Test
    void countsTheAgeFromTheArrivalIfTheTimestampIsInTheFarFuture() {
        detector.onStart();

        detector.onMessage(OTHER_PORT, quotes(Quote.LATEST));

        assertEquals(Duration.ofMillis(1500).plusNanos(1), context.timers().get(Timer.QUOTE_EXPIRY));
    }

    @Test
    void measuresASilenceFromTheLatestQuotes() {
        detector.onStart();
        context.passTime(Duration.ofSeconds(2));

        detector.onMessage(OTHER_PORT, quotes(2_000_000));

        assertEquals(SILENCE, context.timers().get(Timer.SILENCE_TIMEOUT));
    }

    @Test
    void backsOffByDoublingUpToTheIntervalOfRenewals() {
        detector = detector(Clock.OWN, Optional.empty(), true);
        detector.onStart();

        for (int seconds : new int[] {6, 12, 24, 48, 96, 192, 384, 540, 540}) {
            detector.onTimer(context.runOut(Timer.SILENCE_TIMEOUT));
            assertEquals(Duration.ofSeconds(seconds), context.timers().get(Timer.SILENCE_TIMEOUT));
        }
    }

    @Test
    void notesIfTheMedianTimestampIsFurtherAheadThanTheLimit() {
        detector = detector(Clock.OWN, Optional.of(Duration.ofSeconds(1)), false);
        context.setNow(Instant.ofEpochSecond(10));
        detector.onStart();

        detector.onMessage(OTHER_PORT, quotes(11_000_000));
        detector.onMessage(
                OTHER_PORT,
                Quotes.of(ImmutableList.of(
                        quote(99_000_000, "USD", "CHF", 1),
                        quote(10_000_000, "USD", "JPY", 100),
                        quote(12_000_000, "USD", "CAD", 1))));

        assertEquals(
                List.of(new FeedAhead(2000)),
                notes().stream().filter(FeedAhead.class::isInstance).toList());
    }
}
