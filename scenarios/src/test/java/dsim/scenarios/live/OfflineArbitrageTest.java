package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.pricefeed.protocol.Layout;
import dsim.document.Status;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OfflineArbitrageTest {

    @TempDir
    private Path directory;

    private Shell.Said offline(String text, String... options) throws IOException {
        Files.writeString(directory.resolve("quotes.csv"), text);
        String[] line = new String[options.length + 4];
        System.arraycopy(new String[] {"live", "arbitrage", "--offline", "quotes.csv"}, 0, line, 0, 4);
        System.arraycopy(options, 0, line, 4, options.length);
        return Shell.in(directory).run(line);
    }

    @Test
    void reportsTheStartAndEndOfACycle() throws IOException {
        String timed = """
                time,base,quote,price
                10.0,EUR,USD,1.10
                10.2,GBP,USD,1.25
                10.5,EUR,GBP,0.90
                9.9,EUR,USD,2.00     # arrives with the row before, and is older than another of its market
                10.6,EUR,USD,1.10
                11.0,GBP,USD,1.20
                """;

        Shell.Said said = offline(timed);

        assertTrue(said.out().startsWith("""
                   10.500 s  detector finds USD → EUR → GBP → USD, factor 1.02273 (+2.27273 %)
                      100 USD × 0.909091 = 90.9091 EUR, as 1 / 1.1
                      90.9091 EUR × 0.9 = 81.8182 GBP
                      81.8182 GBP × 1.25 = 102.273 USD
                   11.000 s  detector reports the end of USD → EUR → GBP → USD after 0.500 s: no longer profitable
                   11.000 s  detector finds USD → GBP → EUR → USD, factor 1.01852 (+1.85185 %)
                      100 USD × 0.833333 = 83.3333 GBP, as 1 / 1.2
                      83.3333 GBP × 1.11111 = 92.5926 EUR, as 1 / 0.9
                      92.5926 EUR × 1.1 = 101.852 USD
                   12.000 s  detector reports the end of USD → GBP → EUR → USD after 1.000 s: a quote expired
                """), said.out());
        assertTrue(
                said.out().contains("arbitrage.quotes         5 (datagrams 5, in-force 5, stale 0, out-of-order 1,"),
                said.out());
        assertEquals(ExitCode.OK, said.exitCode());
    }

    @ParameterizedTest
    @CsvSource({"1e-12, 1", "1e-2, 1", "3e-2, 0"})
    void appliesTheTolerance(String tolerance, int found) throws IOException {
        Shell.Said said = offline("EUR,USD,1.1\nGBP,USD,1.25\nEUR,GBP,0.9\n", "--tolerance", tolerance);

        assertTrue(said.out().contains("arbitrage.opportunities  " + found), said.out());
    }

    /** Each of three 32-bit prices is off by at most 6e-8. Longer prices, and a given tolerance, are taken as they are. */
    @ParameterizedTest
    @CsvSource({"NEW, 0, rounding, 0", "NEW, 4e-7, rounding, 1", "OLD, 1e-9, rounding, 1", "NEW, 0, 1e-12, 1"})
    void tellsAProfitFromTheRoundingOfPrices(Layout layout, double gain, String tolerance, int found)
            throws IOException {
        String quotes = "EUR,USD," + layout.rounded(1.1) + "\nGBP,USD," + layout.rounded(1.3) + "\nEUR,GBP,"
                + layout.rounded((1 + gain) * 1.1 / 1.3) + "\n";

        Shell.Said said = offline(quotes, "--tolerance", tolerance);

        assertTrue(said.out().contains("arbitrage.opportunities  " + found), said.out());
    }

    /** Currencies in pairs, each pair crossed by itself. */
    @ParameterizedTest
    @CsvSource({"100, false", "101, true"})
    void reportsOmittedCycles(int pairs, boolean isCutShort) throws IOException {
        StringBuilder table = new StringBuilder();
        for (int i = 0; i < pairs; i++) {
            String one = "" + (char) ('A' + i / 26) + (char) ('A' + i % 26);
            table.append(one + "A," + one + "B,2\n" + one + "B," + one + "A,2\n");
        }

        String told = offline(table.toString()).out();

        assertTrue(told.contains("arbitrage.opportunities  100"), told);
        assertEquals(isCutShort, told.contains("tracks 100 cycles"), told);
    }

    @Test
    void readsCapturedDatagrams() throws IOException {
        String record = "000660bb145534554348464555521913d4901b52ed3f00000000000000000000";

        Shell.Said said = offline("# captured\n" + record + record + "\n" + "ff\n");

        assertTrue(said.out().contains("in-force 2"), said.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "'0,EUR,USD,x' | 'dsim: quotes.csv: line 1, column 11: expected a positive price such as 1.25, found ''x'''",
                "'abcd\nxyz' | 'dsim: quotes.csv: line 2, column 1: a datagram consists of hexadecimal digits'",
                "'ff' | 'dsim: quotes.csv: none of its 1 datagrams contains quotes'"
            })
    void reportsErrorsInAFile(String text, String sentence) throws IOException {
        Shell.Said said = offline(text);

        assertEquals(sentence + "\n", said.complaints());
        assertEquals(ExitCode.USAGE, said.exitCode());
    }

    @Test
    void requiresAFeedOrAFile() {
        assertEquals(
                ExitCode.USAGE, Shell.in(directory).run("live", "arbitrage").exitCode());
        assertEquals(
                ExitCode.USAGE,
                Shell.in(directory)
                        .run("live", "arbitrage", "127.0.0.1:1", "--offline", "quotes.csv")
                        .exitCode());
        assertEquals(
                ExitCode.USAGE,
                Shell.in(directory).run("live", "arbitrage", "nowhere").exitCode());
    }

    @Test
    void rejectsInvalidOptions() throws IOException {
        Shell.Said said = offline("EUR,USD,1\n", "--clock", "owm");

        assertEquals("dsim: --clock owm: unknown value 'owm'. Did you mean 'own'?\n", said.err());
    }

    /// A quote is the pair, the price 1.0 as a little-endian float, the time, and 14 bytes of padding. One quote closes
    /// no cycle.
    @Test
    void passesWithoutACycleOnlyIfEveryDatagramWasRead() throws IOException {
        String datagram = "455552555344" + "0000803f" + "0005c00000000000" + "00".repeat(14);

        assertEquals(ExitCode.OK, offline(datagram + "\n" + datagram).exitCode());
        assertEquals(
                ExitCode.of(Status.VACUOUS),
                offline(datagram + "\n" + datagram + "0a").exitCode());
    }
}
