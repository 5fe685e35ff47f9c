package dsim.algorithms.pricefeed.input;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A tilde is a line break. `date -ud 2031-03-04 +%s` prints 1930348800.
class QuoteTableTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "time,pair,price~1,EURUSD,1.1~2,GBP-USD,1.25 | 1,EUR,USD,1.1~2,GBP,USD,1.25",
                "time,pair,price~2031-03-04T01:00:00.5+01:00,EUR/USD,1.1 | 1930348800.5,EUR,USD,1.1",
                "date,time,pair,price~04.03.2031,00:01,EUR/USD,1.1 | 1930348860,EUR,USD,1.1",
                "timestamp,symbol,price~1930348800250,EURUSD,1.1 | 1930348800.25,EUR,USD,1.1",
                "date,base,quote,price~45292,EUR,USD,1.1 | 1704067200,EUR,USD,1.1",
                "Date;Pair;Value~45292,5;EUR/USD;1,1~45292,25;EUR/USD;1,2 |"
                        + " 1704088800,EUR,USD,1.2~1704110400,EUR,USD,1.1",
                "date,a,b,c~45292.0000115741,EUR,USD,1.1 | 1704067201,EUR,USD,1.1",
                "date,time,pair,price~45292,00:01,EUR/USD,1.1 | 1704067260,EUR,USD,1.1",
                "Date,EURUSD,GBPUSD~45292,1.1,1.2 | 1704067200,EUR,USD,1.1~1704067200,GBP,USD,1.2",
                "date,pair,price~20240101,EUR/USD,1.1 | 1704067200,EUR,USD,1.1",
                "date,a,b,c~1704067200,EUR,USD,1.1 | 1704067200,EUR,USD,1.1",
                "seconds,pair,price~45292.5,EUR/USD,1.1 | 45292.5,EUR,USD,1.1",
                "time,pair,price~0,EUR/USD,1.1~45292.5,EUR/USD,1.2 | 0,EUR,USD,1.1~45292.5,EUR,USD,1.2",
                "time_min,pair,price~2,EUR/USD,1.1 | 120,EUR,USD,1.1",
                "date,pair,price~3/4/2031,EURUSD,1.1~3/14/2031,EURUSD,1.2 | 1930348800,EUR,USD,1.1~1931212800,EUR,USD,1.2",
                "04-03-2031,EUR,USD,1.1~14-03-2031,EUR,USD,1.2 | 1930348800,EUR,USD,1.1~1931212800,EUR,USD,1.2",
                "Date,EURUSD,GBPUSD~14/03/2031,1.1,1.2 | 1931212800,EUR,USD,1.1~1931212800,GBP,USD,1.2",
                "date,pair,price~3/3/2031,EURUSD,1.1 | 1930262400,EUR,USD,1.1",
                "date,pair,price~2031/3/4,EURUSD,1.1 | 1930348800,EUR,USD,1.1",
                "time,pair,price~3/14/2031 1:00:00 PM,EURUSD,1.1 | 1931259600,EUR,USD,1.1",
                "date,time,pair,price~3/14/2031,12:01 AM,EURUSD,1.1 | 1931212860,EUR,USD,1.1",
                "2~USD  1   0.741~EUR  1.349  1 | USD,EUR,0.741~EUR,USD,1.349",
                "# rates~2;;~USD;1;0,9~EUR;1,1;1 | USD,EUR,0.9~EUR,USD,1.1",
                "EUR/USD,20310304 00:00:00.5,1.2,1.25 | 1930348800.5,EUR,USD,1.2~1930348800.5,USD,EUR,0.8",
                "2031-03-04,00:01,EURUSD,1.2,1.25 | 1930348860,EUR,USD,1.2~1930348860,USD,EUR,0.8",
                "1930348800250,EUR,USD,1.2,1.25 | 1930348800.25,EUR,USD,1.2~1930348800.25,USD,EUR,0.8",
                "EURUSD;1,2;1,25; | EUR,USD,1.2~USD,EUR,0.8",
                "pair,bid,ask,spread~EURUSD,1.2,1.25,0.05 | EUR,USD,1.2~USD,EUR,0.8",
                "from,to,rate,fee,feed~EUR,USD,1.1,0.00,7 | EUR,USD,1.1",
                "base,quote,units,rate~JPY,SEK,100,7.5 | JPY,SEK,0.075",
                "SYMBOL,BID,ASK~EURUSD,1.2,1.25 | EUR,USD,1.2~USD,EUR,0.8",
                ",USD,EUR~USD,1,0.9~EUR,1.1,1 | USD,EUR,0.9~EUR,USD,1.1",
                "USD,EUR~1,0.9~1,0.8 | 0,USD,EUR,0.9~0.000001,USD,EUR,0.8",
                "EURUSD,GBPUSD~1.0,1.2~1.1,1.0 | 0,EUR,USD,1.0~0,GBP,USD,1.2~0.000001,EUR,USD,1.1~0.000001,GBP,USD,1.0",
                "time,USD,CHF~1,1,0.99~2,1,1 | 1,USD,CHF,0.99~2,USD,CHF,1",
                "Date, USD, JPY, CZK, ~5 March 2031, 1.2, N/A, N/A, ~4 March 2031, 1.1, 150, N/A,"
                        + " | 1930348800,EUR,USD,1.1~1930348800,EUR,JPY,150~1930435200,EUR,USD,1.2",
                "Date;1 EUR;100 JPY~04.03.2031;25,5;16,5 | 1930348800,EUR,XXX,25.5~1930348800,JPY,XXX,0.165",
                "Country;Amount;Code;Rate~Spain;1;EUR;25,5~Japan;100;JPY;16,5 | EUR,XXX,25.5~JPY,XXX,0.165",
            })
    void readsPublishedForms(String table, String plain) {
        assertEquals(
                QuoteScript.parse(plain.replace('~', '\n')).toString(),
                QuoteTable.read(table.replace('~', '\n')).script().toString(),
                table);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pair,side,price~EURUSD,bid,1.1~EURUSD,ask,1.2 | bid and ask",
                "base,quote,amount,rate~EUR,SEK,1,11~JPY,SEK,100,7.5 | units",
                "base,quote,units,rate~EUR,SEK,250,11 | volume",
                "time,pair,price~03/04/2031,EURUSD,1.1 | 2031-03-04",
                "date,pair,price~03/04/2031,EURUSD,1.1 | 2031-03-04",
                "date,pair,price~14/03/2031,EURUSD,1.1~03/15/2031,EURUSD,1.1 | line 3, column 1: expected the day first",
                "date,pair,price~2/30/2031,EURUSD,1.1 | found '2/30/2031'",
                "time,pair,price~45292.5,EUR/USD,1.1 | column 'seconds' or 'date'",
                "timestamp,EURUSD,GBPUSD~20240101,1.1,1.2 | column 'seconds' or 'date'",
                "45292.5,EUR,USD,1.1 | first line",
                "date,time,pair,price~45292,0.375,EURUSD,1.1~45293,0.375,EURUSD,1.2 | time of day",
                "from,to,rate,Fee (%)~EUR,USD,1.1,0~GBP,USD,1.2,2 | line 3, column 13: 'Fee (%)' changes",
                "pair,price,spread~EURUSD,1.1,0.0002 | column 12: 'spread' changes",
                "DATE,EURUSD,GBPUSD,FEE~2031-03-04,1.1,1.2,0.01 | column 20: 'FEE' changes",
                "3~USD 1 0.9~EUR 1.1 1 | 3 currencies are declared, but 2 rows",
                "USD,EUR,GBP~1,0.91,0.79~1.0985,1,0.875~1.265,1.142,1 | line 2, column 1: the table looks like a matrix",
                "USD;EUR~1,00;0,91~1,09;1,00 | rows have no names",
                "EUR,USD,note~9.1e-01,1.0e+00,x~1.0e+00,1.09e+00,y | rows have no names",
                ",USDT,BTC~0,1.0,0.00002~1,50000,1.0 | rows have no names",
                "USD,EUR,GBP~,0.91,0.79~1.0985,,0.875~1.265,1.142, | rows have no names",
                "2~USD 0.9 1~EUR 1 1.1 | line 2: expected 1",
                "1,EURUSD,1.1,250.5 | first line",
                "EURUSD,1.19,1.2,1.21 | first line",
                "date,pair,price~2024,EURUSD,1.1 | 2031-03-04",
                "date,pair,price~12000,EURUSD,1.1 | from 1970",
                "date,pair,price~45292,EURUSD,1.1~7,EURUSD,1.2 | 2031-03-04",
            })
    void refusesWhatMayChangeAPrice(String table, String remedy) {
        String message = assertThrows(
                        IllegalArgumentException.class, () -> QuoteTable.read(table.replace('~', '\n')), table)
                .getMessage();

        assertTrue(message.contains(remedy), message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pair,price,venue~EURUSD,1.1,x | not used: column 3 'venue'",
                "EUR,USD,1.1,2 percent | not used: column 4",
                "Date,EURUSD,GBPUSD,Note~2031-03-04,1.1,1.2,x | not used: column 4 'Note'",
                ",date,time,pair,price~0,2031-03-04,09:00,EURUSD,1.1 | ''",
            })
    void namesTheColumnsThatItDoesNotUse(String table, String clause) {
        String summary = QuoteTable.read(table.replace('~', '\n')).summary();

        assertEquals(clause, summary.replaceFirst("^.*?(not used[^;]*|$).*", "$1"), summary);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "base,quote,price~USD,USD,0.9997~USD,EUR,0.9~EUR,USD,1.1~EUR,EUR,1.0002",
                "pair,price~USD/USD,0.9997~USD/EUR,0.9~EUR/USD,1.1~EUR/EUR,1.0002",
                ",USD,EUR~USD,0.9997,0.9~EUR,1.1,1.0002",
                "2~USD 0.9997 0.9~EUR 1.1 1.0002"
            })
    void skipsThePriceOfACurrencyInItselfWithOneWarning(String text) {
        QuoteTable rounded = QuoteTable.read(text.replace('~', '\n'));
        QuoteTable exact = QuoteTable.read(text.replace('~', '\n').replaceAll("0.9997|1.0002", "1"));

        assertEquals(QuoteScript.parse("USD,EUR,0.9\nEUR,USD,1.1"), rounded.script());
        assertFalse(rounded.isPlain());
        assertTrue(rounded.summary().contains("skipped 2 prices"), rounded.summary());
        assertTrue(exact.isPlain(), exact.summary());
    }

    @ParameterizedTest
    @ValueSource(strings = {"EUR.", "ＥＵＲ", "EＵR."})
    void refusesCodesThatLookAlike(String code) {
        String message =
                String.valueOf(assertThrows(IllegalArgumentException.class, () -> QuoteTable.read(cycleWith(code)))
                        .getMessage());

        assertTrue(message.contains("line 3") && message.contains("'EUR' and '" + code + "'"), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"EUR", "EURC", "EUR.M", "CHF."})
    void acceptsCodesThatDiffer(String code) {
        assertTrue(QuoteTable.read(cycleWith(code)).isPlain());
    }

    private static String cycleWith(String code) {
        return "base,quote,price\nUSD,EUR,0.9\n" + code + ",GBP,0.9\nGBP,USD,1.3";
    }

    /// Each row is a time and a market, and a row's price is its position in the file.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1930348800,EUR~1930348802,EUR~1930348800,GBP~1930348801,GBP | 1 3 4 2 | 1930348800
            1930348802000,EUR~1930348801000,EUR~1930348801000,GBP       | 2 3 1   | 1930348801
            915408002,EUR~915408001,GBP                                 | 2 1     | 915408001
            1930348801,EUR~1930348802,EUR~1930348800,EUR                | 1 2 3   | 1930348801
            1930348801,EUR~1930348802,EUR~1930348802,GBP~1930348801,GBP | 1 2 3 4 | 1930348801
            1,EUR~3,EUR~1,GBP~2,GBP                                     | 1 2 3 4 | 0
            """)
    void sortsByUnixTimesUnlessQuotesAreLate(String rows, String order, long originSeconds) {
        StringBuilder text = new StringBuilder("time,base,quote,price\n");
        int position = 1;
        for (String row : rows.split("~", -1)) {
            text.append(row + ",USD," + position++ + "\n");
        }

        QuoteTable table = QuoteTable.read(text.toString());

        assertEquals(
                order,
                table.script().sortedByUnixTimes().rows().stream()
                        .map(row -> Long.toString(Math.round(row.quote().price())))
                        .collect(Collectors.joining(" ")));
        assertEquals(originSeconds * 1_000_000, table.originMicros());
    }
}
