package dsim.algorithms.arbitrage.exchange;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.FellBehind;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.PairsChosen;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.PairList;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Rejected;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Emphasis;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The pairs and updates that one detector has heard from an exchange, with their gaps and delays.
public final class Reception implements TraceSink {

    private static final int GAPS_LISTED_MAX = 1000;
    private static final int NAMES_MAX = 4;

    private record Gap(long fromNanos, long toNanos, String cause) {}

    private final ExchangeConfig config;
    private final Address detector;
    private final Set<Pair> priced = new HashSet<>();
    private final List<Gap> endedGaps = new ArrayList<>();
    private Optional<Gap> openGap = Optional.empty();
    private Optional<Rejected> rejected = Optional.empty();
    private long gaps;
    private long endedGapNanos;
    private long updates;
    private long lagNanos;
    private long nowNanos;
    private int unreadable;
    private int followed;
    private boolean hasFallenSilent;

    public Reception(ExchangeConfig config, Address detector) {
        this.config = config;
        this.detector = detector;
        // Without the exchange's list, nobody knows which pairs exist among the named currencies.
        this.followed = config.listsPairs() || config.currencies().isPresent()
                ? 0
                : config.candidates().size();
    }

    @Override
    public void on(TraceEvent event) {
        nowNanos = event.timeNanos();
        if (!event.node().equals(detector)) {
            return;
        }
        Object subject = event.subject();
        if (event.kind() == TraceEvent.Kind.DELIVER && subject instanceof Prices prices) {
            onPrices(prices);
        } else if (subject instanceof Interrupted interrupted) {
            boolean wasSilent = interrupted.cause() instanceof Outage.Silence;
            hasFallenSilent |= wasSilent;
            beginGap(
                    nowNanos - (wasSilent ? interrupted.silence().toNanos() : 0),
                    interrupted.cause().description());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            beginGap(nowNanos, "the detector crashed");
        } else if (subject instanceof FellBehind behind) {
            lagNanos = Math.max(lagNanos, behind.lag().toNanos());
        } else if (subject instanceof PairsChosen chosen) {
            followed = chosen.count();
        } else if (subject instanceof PairList list) {
            unreadable = Math.max(unreadable, list.unreadable());
        } else if (subject instanceof Rejected rejection && rejection.pair().isPresent()) {
            rejected = Optional.of(rejection);
        }
    }

    private void onPrices(Prices prices) {
        for (Ticker ticker : prices.tickers()) {
            updates++;
            if (ticker.hasPrice() && priced.size() < ExchangeSession.PAIRS_MAX) {
                priced.add(ticker.pair());
            }
        }
        gapUntilNow().ifPresent(gap -> {
            endedGapNanos += gap.toNanos() - gap.fromNanos();
            if (endedGaps.size() < GAPS_LISTED_MAX) {
                endedGaps.add(gap);
            }
        });
        openGap = Optional.empty();
    }

    private void beginGap(long fromNanos, String cause) {
        if (openGap.isEmpty()) {
            gaps++;
            openGap = Optional.of(new Gap(fromNanos, nowNanos, cause));
        }
    }

    private Optional<Gap> gapUntilNow() {
        return openGap.map(gap -> new Gap(gap.fromNanos(), nowNanos, gap.cause()));
    }

    /// The updates and pairs, such as `1,200 updates of 6 pairs`.
    public String heard() {
        return Numbers.counted(updates, "update") + " of " + Numbers.counted(priced.size(), "pair");
    }

    /// The number of priced pairs for which the exchange charges less than its usual fee.
    public long pairsWithLowerFee() {
        return priced.stream()
                .filter(config.exchange().orElseThrow()::hasLowerFee)
                .count();
    }

    public ImmutableList<Section> sections() {
        List<Gap> listed =
                Stream.concat(endedGaps.stream(), gapUntilNow().stream()).toList();
        return ImmutableList.of(
                priced.isEmpty()
                        ? Emphasis.PROBLEM.of(adviceOnSilence())
                        : Answer.of(
                                gapsInWords(listed),
                                unpricedPairs(),
                                missingPrices(),
                                rejection(),
                                unreadablePairs(),
                                lag()),
                Facts.of(
                        "market",
                        "Heard by " + detector.host(),
                        new Facts.Fact("pairs", "pairs with a price", priced.size()),
                        Facts.fact("updates", updates),
                        Facts.fact("gaps", gaps),
                        new Facts.Fact("behind", "", new Value.Time(lagNanos))),
                Table.of("gaps", "Gaps", listed)
                        .with(Column.numbers("from", "from", "s"), gap -> new Value.Time(gap.fromNanos()))
                        .with(Column.numbers("to", "to", "s"), gap -> new Value.Time(gap.toNanos()))
                        .words("cause", "cause", Gap::cause)
                        .build());
    }

    private String unpricedPairs() {
        if (followed <= priced.size()) {
            return "";
        }
        return "The detector follows " + Numbers.counted(followed, "pair") + ", but "
                + Numbers.grouped(followed - priced.size()) + " of them got no price.";
    }

    private String missingPrices() {
        List<String> missing = config.missingIn(priced);
        if (missing.isEmpty()) {
            return "";
        }
        String advice = config.listsPairs()
                ? ""
                : " Check the spelling: " + config.title() + " is silent about pairs that it does not know.";
        return "No price arrived for " + names(missing) + "." + advice;
    }

    private String rejection() {
        return rejected.map(
                        it -> config.title() + " rejected " + it.pair().orElseThrow() + " with '" + it.error() + "'.")
                .orElse("");
    }

    private String unreadablePairs() {
        return unreadable == 0
                ? ""
                : "dsim has left out " + Numbers.counted(unreadable, "pair") + " with invalid names.";
    }

    private String lag() {
        if (lagNanos == 0) {
            return "";
        }
        return "The detector fell " + Numbers.seconds(Numbers.inSeconds(lagNanos)) + " behind the feed"
                + (config.url().isPresent()
                        ? ", because this machine or the line was too slow. Follow fewer pairs."
                        : ".");
    }

    private String adviceOnSilence() {
        return hasFallenSilent && config.url().isEmpty()
                ? "The connection fell silent before any price arrived. If the line is only slow, raise --silence-after above its round trip."
                : "";
    }

    private String gapsInWords(List<Gap> listed) {
        if (gaps == 0) {
            return "";
        }
        String ended = Numbers.seconds(Numbers.inSeconds(endedGapNanos));
        String length = openGap.map(gap -> (gaps == 1 ? "" : ended + " and then ") + "from "
                        + Numbers.seconds(Numbers.inSeconds(gap.fromNanos())) + " to the end")
                .orElse(ended + " in all");
        return "The prices had " + Numbers.counted(gaps, "gap") + ", " + length + " (" + (gaps == 1 ? "" : "first: ")
                + listed.getFirst().cause() + ").";
    }

    /// The first names of a list.
    static String names(List<String> all) {
        return WordList.abridged(all, NAMES_MAX);
    }
}
