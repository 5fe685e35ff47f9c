package dsim.algorithms.pricefeed.protocol;

import com.google.common.collect.Comparators;
import com.google.common.collect.Lists;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Divides a publication into datagrams.
///
/// A subscriber that knows only one direction of a pair assumes the inverse price for the other direction. If the pair
/// has a spread, that price is too good and shows false cycles. So both directions of such a pair travel in the same
/// datagram.
final class Datagrams {

    private Datagrams() {}

    /// The quotes of each datagram. They keep their order, unless that order would separate the two sides of a spread.
    static List<List<Quote>> of(List<Quote> quotes) {
        List<List<Quote>> inOrder = Lists.partition(quotes, Quotes.MOST);
        return inOrder.size() > 1 && separateASpread(inOrder) ? pairByPair(quotes) : inOrder;
    }

    private static boolean separateASpread(List<List<Quote>> datagrams) {
        Map<List<Currency>, Quote> earlier = new HashMap<>();
        for (List<Quote> datagram : datagrams) {
            for (Quote quote : datagram) {
                Quote opposite = earlier.get(List.of(quote.in(), quote.base()));
                if (opposite != null && quote.formsSpreadWith(opposite)) {
                    return true;
                }
            }
            datagram.forEach(quote -> earlier.put(List.of(quote.base(), quote.in()), quote));
        }
        return false;
    }

    private static List<List<Quote>> pairByPair(List<Quote> quotes) {
        Map<List<Currency>, List<Quote>> pairs = new LinkedHashMap<>();
        for (Quote quote : quotes) {
            List<Currency> pair =
                    List.of(Comparators.min(quote.base(), quote.in()), Comparators.max(quote.base(), quote.in()));
            pairs.computeIfAbsent(pair, _ -> new ArrayList<>()).add(quote);
        }
        List<List<Quote>> datagrams = new ArrayList<>();
        List<Quote> last = new ArrayList<>();
        datagrams.add(last);
        for (List<Quote> pair : pairs.values()) {
            for (List<Quote> together : Lists.partition(pair, Quotes.MOST)) {
                if (last.size() + together.size() > Quotes.MOST) {
                    last = new ArrayList<>();
                    datagrams.add(last);
                }
                last.addAll(together);
            }
        }
        return datagrams;
    }
}
