package dsim.algorithms.arbitrage.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage;
import dsim.algorithms.pricefeed.protocol.FeedMessage;
import dsim.document.BoxDiagram;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MarketFigureTest {

    /// A pair counts with both of its currencies or not at all, and a further pair of known currencies always fits.
    @ParameterizedTest
    @CsvSource({"5, 5, 4, false", "4, 4, 2, true", "3, 3, 3, true", "2, 2, 1, true"})
    void keepsNoMoreCurrenciesThanTheDetector(int limit, int boxes, int lines, boolean omitsSome) {
        MarketFigure figure = new MarketFigure(limit);

        figure.onReceived(new FeedMessage.Quotes(
                ImmutableList.of(quote("EUR", "USD"), quote("CHF", "JPY"), quote("GBP", "USD"), quote("EUR", "GBP")),
                0));

        BoxDiagram diagram = figure.withoutCycle();
        assertEquals(
                List.of(boxes, lines),
                List.of(diagram.boxes().size(), diagram.links().size()));
        assertEquals(omitsSome, diagram.caption().contains("more than " + boxes));
    }

    @Test
    void drawsOnlyThePairsOfAnExchangeThatHaveAPrice() {
        MarketFigure figure = new MarketFigure(9);

        figure.onReceived(prices("GBP", 0));
        assertFalse(figure.hasPairs());
        figure.onReceived(prices("EUR", 2));

        assertTrue(figure.hasPairs());
        assertEquals(
                List.of(List.of("1 EUR", "= 2 USD"), List.of("USD")),
                figure.withoutCycle().boxes().stream()
                        .map(BoxDiagram.Box::lines)
                        .toList());
    }

    private static ExchangeMessage prices(String base, double price) {
        Pair pair = new Pair(Currency.of(base), Currency.of("USD"));
        return new ExchangeMessage.Prices(ImmutableList.of(new Ticker(pair, price, price, 1, 1)), 0);
    }

    private static Quote quote(String base, String in) {
        return new Quote(0, Currency.of(base), Currency.of(in), 2);
    }
}
