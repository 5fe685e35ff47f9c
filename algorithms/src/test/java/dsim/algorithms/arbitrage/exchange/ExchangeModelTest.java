package dsim.algorithms.arbitrage.exchange;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.pricefeed.market.Pair;
import dsim.algorithms.pricefeed.market.Ticker;
import dsim.algorithms.pricefeed.protocol.ExchangeMessage.Prices;
import dsim.trace.TraceEvent;
import org.junit.jupiter.api.Test;

/// A recording can be simulated only if it contains a price.
class ExchangeModelTest {

    private static final Pair PAIR = Pair.parse("ETH/BTC");

    private final ExchangeModel model = new ExchangeModel();

    @Test
    void refusesUpdatesWithoutAnyPrice() {
        receive(Ticker.withdrawn(PAIR));

        assertThrows(IllegalArgumentException.class, model::parts);
    }

    @Test
    void acceptsAPriceThatIsWithdrawnLater() {
        receive(new Ticker(PAIR, 0.03, 0.031, 1, 1));
        receive(Ticker.withdrawn(PAIR));

        assertDoesNotThrow(model::parts);
    }

    private void receive(Ticker ticker) {
        Prices prices = new Prices(ImmutableList.of(ticker), 0);
        model.on(new TraceEvent()
                .set(TraceEvent.Kind.DELIVER, 0, Address.of("detector", 1), Address.of("market", 1), prices, 1, 0, ""));
    }
}
