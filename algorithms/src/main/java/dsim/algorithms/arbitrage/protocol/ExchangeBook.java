package dsim.algorithms.arbitrage.protocol;

import dsim.algorithms.pricefeed.market.Offer;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.market.Ticker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Keeps the tickers of an exchange, and enters them into a [QuoteBoard] as one quote for each direction.
public final class ExchangeBook {

    private final QuoteBoard board;
    private final Map<Pair, Ticker> tickers = new HashMap<>();

    public ExchangeBook(QuoteBoard board) {
        this.board = board;
    }

    /// Replaces the prices of a pair. Returns false if the board has no room for its currencies.
    public boolean put(Ticker ticker, long micros) {
        Pair pair = ticker.pair();
        if (ticker.hasPrice()) {
            tickers.put(pair, ticker);
        } else {
            tickers.remove(pair);
        }
        Ticker reversed = tickers.getOrDefault(pair.reversed(), Ticker.withdrawn(pair.reversed()));
        return enter(ticker, reversed, micros) && enter(reversed, ticker, micros);
    }

    private boolean enter(Ticker direct, Ticker reversed, long micros) {
        Optional<Quote> quote = quote(direct, reversed, micros);
        if (quote.isEmpty()) {
            board.withdraw(direct.pair());
        }
        return quote.map(board::replace).orElse(true);
    }

    /// The better way to exchange A for B: to sell at the bid of A/B, or to buy at the ask of B/A. Most exchanges list
    /// only one of them.
    public static Optional<Quote> quote(Ticker direct, Ticker reversed, long micros) {
        if (reversed.ask() > 0 && 1 / reversed.ask() > direct.bid()) {
            return Optional.of(
                    new Offer(Offer.Side.ASK, reversed.ask(), reversed.askSize(), true).quote(micros, reversed.pair()));
        }
        return direct.bid() > 0
                ? Optional.of(
                        new Offer(Offer.Side.BID, direct.bid(), direct.bidSize(), true).quote(micros, direct.pair()))
                : Optional.empty();
    }
}
