package dsim.algorithms.pricefeed;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithms.lab.Tally;
import dsim.algorithms.pricefeed.protocol.FeedConfig;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Published;
import dsim.algorithms.pricefeed.protocol.PriceFeedServer;
import dsim.algorithms.pricefeed.report.FeedNarration;
import dsim.algorithms.pricefeed.report.UnfinishedScript;
import dsim.algorithms.pricefeed.wire.FeedWire;

/// `run: pricefeed`.
@AlgorithmProvider.Names("pricefeed")
public final class PriceFeed implements AlgorithmProvider {

    /// Where the published feeds of the course listened.
    private static final int PORT = 50403;

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(AlgorithmDefinition.<FeedConfig, FeedMessage, PriceFeedServer.Timer>named(
                        "pricefeed",
                        FeedConfig.class,
                        FeedMessage.class,
                        (group, context) -> new PriceFeedServer(group.config(), context))
                .summary("a feed of exchange rates that plants arbitrage opportunities and reports each")
                .transport(config -> FeedWire.ofFeed(config.layout()))
                .localResult(() -> new Tally().sums(Published.class, "published", "quote", Published::quotes))
                .revision(
                        2, "the columns units, bid and ask of a table of rates are used, and its day numbers are dates")
                .revision(3, "both directions of a pair with a spread travel in the same datagram")
                .revision(4, "a table of rates is sorted by its Unix times")
                .server()
                .report("script", UnfinishedScript::new)
                .narrator(FeedNarration.SENTENCES)
                .serve(
                        "pricefeed",
                        "Publishes exchange rates by UDP to its subscribers",
                        mode -> mode.port(_ -> PORT)
                                .byDefault("repeat", "true")
                                .scenario(_ -> "nodes: {feed: {run: pricefeed}}"))
                .build());
    }
}
