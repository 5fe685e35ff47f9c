package dsim.algorithms.pricefeed.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.pricefeed.input.QuoteScript;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Subscribe;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Planted;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Published;
import dsim.algorithms.pricefeed.protocol.FeedObservation.ScriptFinished;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Subscribed;
import dsim.algorithms.pricefeed.protocol.FeedObservation.SubscriptionExpired;
import dsim.algorithms.pricefeed.protocol.PriceFeedServer.Timer;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Noted;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PriceFeedServerTest {

    private static final Address FEED = Address.of("127.0.0.1", 50403);
    private static final Address ASKER = Address.of("10.0.0.7", 1234);
    private static final Address THERE = Address.of("10.0.0.7", 4711);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final RecordingContext<FeedMessage, Timer> context = new RecordingContext<>(FEED);

    private static FeedConfig config(Layout layout, FeedConfig.Cycle cycle, Optional<QuoteScript> script) {
        return new FeedConfig(
                layout, SECOND, Duration.ofSeconds(19), 1, cycle, 0, 0.5, script, false, false, Optional.empty(), true);
    }

    private PriceFeedServer feed() {
        return new PriceFeedServer(config(Layout.OLD, FeedConfig.Cycle.EITHER, Optional.empty()), context);
    }

    @Test
    void publishesAtOnceToANewSubscriber() {
        feed().onMessage(ASKER, new Subscribe(THERE));

        assertEquals(
                List.of(THERE), context.take(Sent.class).stream().map(Sent::to).toList());
        assertEquals(SECOND, context.timers().get(Timer.PUBLICATION));
    }

    @Test
    void publishesToTheSenderOfARequestWithoutAnAddress() {
        feed().onMessage(ASKER, new Subscribe(Address.of("0.0.0.0", 4711)));

        assertEquals(
                List.of(THERE), context.take(Sent.class).stream().map(Sent::to).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.7, 10.0.0.9, false, false",
        "10.0.0.7, 10.0.0.9, true, true",
        "127.0.0.1, 127.0.1.1, false, true"
    })
    void publishesToOtherHostsOnlyIfConfigured(String from, String to, boolean anyHost, boolean isPublished) {
        PriceFeedServer feed = new PriceFeedServer(
                new FeedConfig(
                        Layout.OLD,
                        SECOND,
                        SECOND,
                        0,
                        FeedConfig.Cycle.EITHER,
                        0,
                        0,
                        Optional.empty(),
                        anyHost,
                        false,
                        Optional.empty(),
                        true),
                context);

        feed.onMessage(Address.of(from, 1234), new Subscribe(Address.of(to, 4711)));

        assertEquals(
                isPublished ? List.of(Address.of(to, 4711)) : List.of(),
                context.take(Sent.class).stream().map(Sent::to).toList());
    }

    @Test
    void publishesNothingForARenewal() {
        PriceFeedServer feed = feed();
        feed.onMessage(ASKER, new Subscribe(THERE));
        context.take();

        feed.onMessage(ASKER, new Subscribe(THERE));

        assertEquals(List.of(new Noted(new Subscribed(THERE, false))), context.take());
    }

    @Test
    void removesSubscribersThatDoNotRenew() {
        PriceFeedServer feed = feed();
        feed.onMessage(ASKER, new Subscribe(THERE));
        int publications = 1;
        while (context.timers().containsKey(Timer.PUBLICATION)) {
            context.take();
            feed.onTimer(context.runOut(Timer.PUBLICATION));
            publications += context.take(Sent.class).size();
        }

        assertEquals(19, publications, "at 0 s, 1 s, ..., 18 s");
    }

    @Test
    void reportsExpiredSubscriptions() {
        PriceFeedServer feed = feed();
        feed.onMessage(ASKER, new Subscribe(THERE));
        context.passTime(Duration.ofSeconds(19));
        context.take();

        feed.onTimer(Timer.PUBLICATION);

        assertEquals(List.of(new Noted(new SubscriptionExpired(THERE, Duration.ofSeconds(19)))), context.take());
    }

    @Test
    void limitsTheNumberOfSubscribers() {
        PriceFeedServer feed = feed();
        for (int port = 1; port <= PriceFeedServer.SUBSCRIBERS; port++) {
            feed.onMessage(ASKER, new Subscribe(Address.of("10.0.0.7", port)));
        }
        context.take();

        feed.onMessage(ASKER, new Subscribe(Address.of("10.0.0.7", 40000)));

        assertEquals(
                List.of(new Noted(new FeedObservation.SubscriptionRefused(
                        Address.of("10.0.0.7", 40000), "there are 1000 subscribers already"))),
                context.take());
    }

    @ParameterizedTest
    @EnumSource(Layout.class)
    void reportsPlantedOpportunitiesCorrectly(Layout layout) {
        PriceFeedServer feed = new PriceFeedServer(config(layout, FeedConfig.Cycle.EITHER, Optional.empty()), context);
        feed.onMessage(ASKER, new Subscribe(THERE));
        for (int i = 0; i < 18; i++) {
            List<RecordingContext.Effect> effects = context.take();
            Quotes published = effects.stream()
                    .filter(Sent.class::isInstance)
                    .map(sent -> (Quotes) ((Sent) sent).message())
                    .findFirst()
                    .orElseThrow();
            Planted planted = effects.stream()
                    .filter(effect -> effect instanceof Noted noted && noted.fact() instanceof Planted)
                    .map(noted -> (Planted) ((Noted) noted).fact())
                    .findFirst()
                    .orElseThrow();

            double factor = 1;
            for (int step = 0; step < planted.cycle().size(); step++) {
                factor *= rate(
                        published,
                        planted.cycle().get(step),
                        planted.cycle().get((step + 1) % planted.cycle().size()));
            }
            assertEquals(factor, planted.factor(), 1e-14);
            assertTrue(factor > 1, planted.toString());
            assertTrue(published.quotes().containsAll(planted.quotes()));
            feed.onTimer(context.runOut(Timer.PUBLICATION));
        }
    }

    /** As a reader of the datagram has it. */
    private static double rate(Quotes published, Currency from, Currency to) {
        for (Quote quote : published.quotes()) {
            if (quote.base().equals(from) && quote.in().equals(to)) {
                return quote.price();
            } else if (quote.base().equals(to) && quote.in().equals(from)) {
                return 1 / quote.price();
            }
        }
        throw new AssertionError("no quote of " + from + " and " + to + " in " + published);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "1, 2, 2", "1, 3, 1", "1, 60, 1", "0, 2, 1"})
    void repeatsItsScriptInAClassOnlyForANewProcess(long processBase, int pause, int passes) {
        context.setProcessBase(processBase);
        Optional<QuoteScript> script = Optional.of(QuoteScript.parse("0,EUR,USD,1.1\n"));
        PriceFeedServer feed = new PriceFeedServer(
                new FeedConfig(
                        Layout.OLD,
                        SECOND,
                        Duration.ofHours(1),
                        0,
                        FeedConfig.Cycle.EITHER,
                        0,
                        0,
                        script,
                        false,
                        true,
                        Optional.empty(),
                        true),
                context);

        feed.onMessage(ASKER, new Subscribe(THERE));
        context.passTime(Duration.ofSeconds(pause));
        feed.onMessage(ASKER, new Subscribe(THERE));

        assertEquals(passes, context.take(Sent.class).size());
    }

    @Test
    void repeatsItsScriptOnlyForANewOrRestartedSubscriber() {
        Optional<QuoteScript> script = Optional.of(QuoteScript.parse("0,EUR,USD,1.1\n1,GBP,USD,1.25\n"));
        PriceFeedServer feed = new PriceFeedServer(
                new FeedConfig(
                        Layout.OLD,
                        SECOND,
                        Duration.ofMinutes(1),
                        0,
                        FeedConfig.Cycle.EITHER,
                        0,
                        0,
                        script,
                        false,
                        true,
                        Optional.of(Duration.ofSeconds(5)),
                        true),
                context);

        feed.onMessage(ASKER, new Subscribe(THERE));
        context.passTime(Duration.ofMillis(400));
        feed.onMessage(ASKER, new Subscribe(THERE)); // a renewal, which must not rewind the script
        feed.onMessage(ASKER, new Subscribe(ASKER));
        feed.onTimer(context.runOut(Timer.PUBLICATION));
        feed.onTimer(context.runOut(Timer.PUBLICATION));
        for (int pause : List.of(3, 3, 3, 6)) { // a running detector asks every 3 s
            context.passTime(Duration.ofSeconds(pause));
            feed.onMessage(ASKER, new Subscribe(THERE));
        }

        assertEquals(
                List.of(
                        List.of(THERE, quote(0, "EUR", "USD", 1.1)),
                        List.of(ASKER, quote(400_000, "EUR", "USD", 1.1)),
                        List.of(THERE, quote(1_000_000, "GBP", "USD", 1.25)),
                        List.of(ASKER, quote(1_400_000, "GBP", "USD", 1.25)),
                        List.of(THERE, quote(16_400_000, "EUR", "USD", 1.1))),
                context.take(Sent.class).stream()
                        .map(sent -> List.of(
                                sent.to(), ((Quotes) sent.message()).quotes().get(0)))
                        .toList());
    }

    @Test
    void startsItsScriptWithTheFirstRequest() {
        QuoteScript script = QuoteScript.parse("5,EUR,USD,1.1\n5.5,GBP,USD,1.25\n5.2,EUR,GBP,0.9\n");
        PriceFeedServer feed =
                new PriceFeedServer(config(Layout.OLD, FeedConfig.Cycle.EITHER, Optional.of(script)), context);
        context.passTime(Duration.ofSeconds(100));
        feed.onMessage(ASKER, new Subscribe(THERE));
        feed.onMessage(ASKER, new Subscribe(ASKER));
        feed.onTimer(context.runOut(Timer.PUBLICATION));

        List<Quotes> sent = context.take().stream()
                .filter(Sent.class::isInstance)
                .map(effect -> (Quotes) ((Sent) effect).message())
                .toList();
        Quotes first = Quotes.of(ImmutableList.of(quote(100_000_000, "EUR", "USD", 1.1)));
        Quotes second = Quotes.of(
                ImmutableList.of(quote(100_500_000, "GBP", "USD", 1.25), quote(100_200_000, "EUR", "GBP", 0.9)));
        assertEquals(List.of(first, second, second), sent, "the first to one subscriber, the second to two");
        assertEquals(false, context.timers().containsKey(Timer.PUBLICATION));
    }

    @Test
    void reportsTheEndOfItsScript() {
        QuoteScript script = QuoteScript.parse("EUR,USD,1.1\n");
        PriceFeedServer feed =
                new PriceFeedServer(config(Layout.OLD, FeedConfig.Cycle.EITHER, Optional.of(script)), context);

        feed.onMessage(ASKER, new Subscribe(THERE));

        assertEquals(
                List.of(new Subscribed(THERE, true), new Published(1, 1, false), new ScriptFinished(1)),
                context.take(Noted.class).stream().map(Noted::fact).toList());
    }

    @Test
    void refusesPricesThatItsLayoutCannotRepresent() {
        QuoteScript script = QuoteScript.parse("EUR,USD,1e300\n");

        assertThrows(
                IllegalArgumentException.class, () -> config(Layout.NEW, FeedConfig.Cycle.EITHER, Optional.of(script)));
    }

    private static Quote quote(long micros, String base, String in, double price) {
        return new Quote(micros, Currency.of(base), Currency.of(in), price);
    }
}
