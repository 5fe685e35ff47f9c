package dsim.scenarios.live;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The CSV file of `live arbitrage` lists the factor of each cycle, and its figure shows the gain.
class ArbitrageCsvIT {

    /// The captured quotes of [ArbitrageCommandsIT], whose cycle gains 0.819893 %.
    private static final byte[] QUOTES = HexFormat.of()
            .parseHex("000660bb145534555553444348461b47acc5a700f03f00000000000000000000"
                    + "000660bb14553455455552555344431cebe2369af13f00000000000000000000"
                    + "000660bb145534554348464555521913d4901b52ed3f00000000000000000000");

    @TempDir
    private Path directory = Path.of("");

    @Test
    void forAFeedAndItsReplay() throws IOException {
        try (DatagramSocket feed = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                Running detector = Shell.in(directory)
                        .start(("live arbitrage 127.0.0.1:" + feed.getLocalPort()
                                        + " --silence-after 5min --clock feed --record run.rec --csv live.csv --svg live.svg")
                                .split(" ", -1))) {
            feed.setSoTimeout(300_000);
            DatagramPacket packet = new DatagramPacket(new byte[6], 6);
            feed.receive(packet);
            packet.setData(QUOTES);
            feed.send(packet);
            detector.prints("detector finds").stop();
        }
        Shell.in(directory).run("replay", "run.rec", "--csv", "replay.csv");

        assertFactor("1: USD → CHF → EUR → USD", 1.00819893, "live.csv");
        assertFactor("1: USD → CHF → EUR → USD", 1.00819893, "replay.csv");
        assertThat(directory.resolve("live.svg")).content(UTF_8).contains("100 → 100.82", "gain 0.819893 %");
    }

    @Test
    void forAFileOfQuotes() throws IOException {
        Files.writeString(directory.resolve("quotes.csv"), "EUR,USD,1.1\nGBP,USD,1.25\nEUR,GBP,0.9\n");

        Shell.in(directory).run("live", "arbitrage", "--offline", "quotes.csv", "--csv", "out.csv");

        assertFactor("1: USD → EUR → GBP → USD", 0.9 * 1.25 / 1.1, "out.csv");
    }

    private void assertFactor(String cycle, double factor, String file) throws IOException {
        List<String[]> rows = Files.readAllLines(directory.resolve(file)).stream()
                .filter(row -> row.startsWith("result.factor,"))
                .map(row -> row.split(",", -1))
                .toList();
        assertEquals(List.of(cycle), rows.stream().map(cells -> cells[1]).toList());
        assertEquals(factor, Double.parseDouble(rows.getFirst()[2]), 1e-8);
    }
}
