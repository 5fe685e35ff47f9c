package dsim.algorithms.pricefeed.report;

import dsim.algorithm.Sentences;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Planted;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Published;
import dsim.algorithms.pricefeed.protocol.FeedObservation.ScriptFinished;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Subscribed;
import dsim.algorithms.pricefeed.protocol.FeedObservation.SubscriptionExpired;
import dsim.algorithms.pricefeed.protocol.FeedObservation.SubscriptionRefused;
import dsim.document.Numbers;
import java.util.stream.Collectors;

/// Describes a run of a price feed.
public final class FeedNarration {
    private static final int DIGITS = 6;

    public static final Sentences SENTENCES = new Sentences()
            .on(
                    Subscribed.class,
                    (node, subscribed) -> node
                            + (subscribed.isNew() ? " has a new subscriber, " : " renews the subscription of ")
                            + subscribed.subscriber())
            .on(
                    SubscriptionRefused.class,
                    (node, refused) -> node + " refuses " + refused.subscriber() + ": " + refused.reason())
            .on(
                    SubscriptionExpired.class,
                    (node, expired) -> node + " removes " + expired.subscriber() + ", whose subscription expired after "
                            + expired.lifetime().toSeconds() + " s")
            .on(
                    Planted.class,
                    (node, planted) -> node + " plants " + route(planted)
                            + ", factor " + Numbers.significant(planted.factor(), DIGITS) + ", by "
                            + planted.quotes().stream().map(Quote::rounded).collect(Collectors.joining(", ")))
            .on(
                    Published.class,
                    (node, published) -> published.isLate()
                            ? node + " publishes " + Numbers.counted(published.quotes(), "quote")
                                    + " with old timestamps"
                            : "")
            .on(
                    ScriptFinished.class,
                    (node, over) -> node + " has published all " + over.quotes() + " quotes of its script");

    private FeedNarration() {}

    private static String route(Planted planted) {
        return planted.cycle().stream().map(Currency::toString).collect(Collectors.joining(" → ")) + " → "
                + planted.cycle().getFirst();
    }
}
