package dsim.algorithms.pricefeed.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.algorithms.pricefeed.input.QuoteScript.Row;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuoteScriptTest {

    private static Row row(long arrives, long micros, double price) {
        return new Row(arrives, new Quote(micros, Currency.of("EUR"), Currency.of("USD"), price));
    }

    @Test
    void readsRowsWithTimes() {
        String text = """
            time,base,quote,price
            # all in all five quotes
            0, EUR , USD, 1.10   # the first
            1.5,EUR,USD,1e-3

            250ms,EUR,USD,.5
            2000001us,EUR,USD,2.
            1min,EUR,USD,3
            """;

        assertEquals(
                List.of(
                        row(0, 0, 1.1),
                        row(1_500_000, 1_500_000, 0.001),
                        row(1_500_000, 250_000, 0.5),
                        row(2_000_001, 2_000_001, 2),
                        row(60_000_000, 60_000_000, 3)),
                QuoteScript.parse(text).rows());
    }

    @Test
    void readsRowsWithoutTimes() {
        assertEquals(
                List.of(row(0, 0, 1.1), row(0, 0, 1.2)),
                QuoteScript.parse("base,quote,price\r\nEUR,USD,1.1\r\nEUR,USD,1.2")
                        .rows());
    }

    @Test
    void isPlainUnlessSomethingIsLeftOut() {
        assertEquals(
                List.of(true, false, false),
                Stream.of(
                                "base,quote,price\nEUR,USD,1.1",
                                "My rates\nbase,quote,price\nEUR,USD,1.1",
                                "base,quote,price,volume\nEUR,USD,1.1,7")
                        .map(text -> QuoteScript.clean(text).isPlain())
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "to,from,rate\nusd,eur,1.1\nusd,gbp,1.25",
                "time,pair,price\n0,eur/usd,1.1\n0,gbp/usd,1.25",
                "time,pair,price\n0,EUR/USD,1.1\n0,gbp/usd,1.25",
                "time,pair,price\n0,eur/usd,1.1\n0,GBP/USD,1.25",
                "symbol;price\r\n\"eurusd\";1,1\r\n\"gbpusd\";1,25\r\n",
                "pair,price,source\neur/usd,1.1,ecb\ngbp/usd,1.25,boe",
                "pair,price,day,source\nEUR/USD,1.1,mon,ecb\nGBP/USD,1.25,mon,boe",
                "pair,price,day,source\neur/usd,1.1,mon,ecb\ngbp/usd,1.25,mon,boe",
                "eur-usd 1.1\ngbp-usd 1.25",
                "0,eur,usd,1.1\n0,gbp,usd,1.25",
                "time,eur/usd,gbp/usd\n0,1.1,1.25"
            })
    void readsLowerCaseCurrencies(String table) {
        assertEquals(
                "0us,EUR,USD,1.1\n0us,GBP,USD,1.25\n", QuoteScript.clean(table).text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exchange,symbol,price\nkraken,BTCUSDT,100\ngemini,ETHUSDT,10",
                "kraken,100\ngemini,10",
                "currency,rate\ndollar,1.1\nrouble,90",
                "currency,source,rate\nusd,ecb,1.1\ngbp,ecb,0.9",
                "time,currency,source,rate\n0,usd,ecb,1.1\n0,gbp,ecb,0.9",
                "date,min,max,avg,p95\n2024-01-02,1,3,2,2.9"
            })
    void doesNotTakeOtherWordsForCurrencies(String table) {
        assertThrows(IllegalArgumentException.class, () -> QuoteScript.clean(table));
    }

    @Test
    void doesNotTakePenceForPounds() {
        assertThrows(IllegalArgumentException.class, () -> QuoteScript.clean("to,from,rate\nGBp,EUR,90"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0,EUR,USD | line 2, column 1: expected a currency in capitals such as USD, found '0'",
                "0,EUR | line 2, column 1: a row has the columns time,base,quote,price, not 2",
                "0,EUR,USD,1,2 | line 2, column 1: a row has the columns time,base,quote,price, not 5",
                "x,EUR,USD,1 | line 2, column 1: expected a time in seconds",
                "-1,EUR,USD,1 | line 2, column 1: expected a time in seconds",
                "179520647654306,EUR,USD,1 | line 2, column 1: more than 292 years; for microseconds add us",
                "0, eur,USD,1 | line 2, column 4: expected a currency in capitals such as USD, found"
                        + " 'eur'. Did you mean EUR?",
                "0,EUR,Euro,1 | line 2, column 7: expected a currency in capitals such as USD, found" + " 'Euro'",
                "0,EUR,EUR,2 | line 2, column 7: a quote needs two different currencies",
                "0,EUR,USD,0 | line 2, column 11: expected a positive price such as 1.25, found '0'",
                "0,EUR,USD,-1 | line 2, column 11: expected a positive price such as 1.25, found '-1'",
                "0,EUR,USD,NaN | line 2, column 11: expected a positive price such as 1.25, found 'NaN'",
                "0,EUR,USD,1e999 | line 2, column 11: expected a positive price su",
                "0,EUR,USD,  | line 2, column 11: expected a positive price su"
            })
    void reportsErrorsWithTheirPosition(String line, String sentence) {
        IllegalArgumentException refusal =
                assertThrows(IllegalArgumentException.class, () -> QuoteScript.parse("0,EUR,USD,1\n" + line));

        assertEquals(
                sentence,
                refusal.getMessage()
                        .substring(
                                0,
                                Math.min(sentence.length(), refusal.getMessage().length())));
    }

    @Test
    void refusesAFileWithoutQuotes() {
        assertThrows(IllegalArgumentException.class, () -> QuoteScript.parse("# nothing\n"));
    }
}
