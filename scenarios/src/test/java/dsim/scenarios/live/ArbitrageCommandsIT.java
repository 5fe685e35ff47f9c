package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ArbitrageCommandsIT {

    /** The quotes of a datagram that a published feed was seen to send, but for their timestamps. */
    private static final byte[] CAPTURED = HexFormat.of()
            .parseHex("000660bb145534555553444348461b47acc5a700f03f00000000000000000000"
                    + "000660bb14553455455552555344431cebe2369af13f00000000000000000000"
                    + "000660bb145534554348464555521913d4901b52ed3f00000000000000000000");

    private static final String FOUND = "detector finds USD → CHF → EUR → USD, factor 1.0082 (+0.819893 %)";

    @TempDir
    private Path directory;

    private static DatagramSocket socket() throws Exception {
        DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress());
        socket.setSoTimeout(120_000);
        return socket;
    }

    private static byte[] received(DatagramSocket socket) throws Exception {
        DatagramPacket packet = new DatagramPacket(new byte[2000], 2000);
        socket.receive(packet);
        return Arrays.copyOf(packet.getData(), packet.getLength());
    }

    /** What is quoted at a time, as a feed of the old layout would publish it. */
    private static byte[] quotedAt(Instant time) {
        byte[] datagram = CAPTURED.clone();
        for (int at = 0; at < datagram.length; at += 32) {
            ByteBuffer.wrap(datagram).putLong(at, ChronoUnit.MICROS.between(Instant.EPOCH, time));
        }
        return datagram;
    }

    private Running detector(DatagramSocket feed, String options) {
        String line = "live arbitrage 127.0.0.1:" + feed.getLocalPort() + " --silence-after " + Running.PATIENCE;
        return Shell.in(directory).start((line + options).split(" ", -1));
    }

    /** Waits for a subscription, and sends datagrams to the address that it names, from another port. */
    private static void publish(DatagramSocket requests, byte[]... datagrams) throws Exception {
        byte[] request = received(requests);
        assertEquals(6, request.length);
        InetAddress host = InetAddress.getByAddress(Arrays.copyOf(request, 4));
        int port = ByteBuffer.wrap(request).getShort(4) & 0xffff;
        try (DatagramSocket publisher = socket()) {
            for (byte[] datagram : datagrams) {
                publisher.send(new DatagramPacket(datagram, datagram.length, host, port));
            }
        }
    }

    /** By the feed's clock, quotes are new when they arrive, however long that takes. */
    @Test
    void findArbitrageInAnExternalFeedAndReplayIt() throws Exception {
        try (DatagramSocket feed = socket();
                Running detector = detector(feed, " --clock feed --record flight")) {
            publish(feed, new byte[33], CAPTURED);

            Shell.Said said = detector.prints("reports the end").stop();

            said.assertSays(ExitCode.OK, FOUND, "malformed-datagrams 1");
            Matcher end = Pattern.compile("reports the end of USD → CHF → EUR → USD after ([0-9.]+) s")
                    .matcher(said.out());
            assertTrue(end.find() && Double.parseDouble(end.group(1)) >= 1.5, said.out());
            assertMultipliesOut(said.out());
        }

        Shell.in(directory).run("replay", "flight").assertSays(ExitCode.OK, "found 1");
    }

    /// One quote forms no cycle.
    @ParameterizedTest
    @CsvSource({"32, 0", "33, 5"})
    void findNothingOnlyIfTheyHaveReadTheWholeFeed(int firstLength, int exitCode) throws Exception {
        try (DatagramSocket feed = socket();
                Running detector = detector(feed, " --clock feed --record flight")) {
            publish(feed, Arrays.copyOf(CAPTURED, firstLength), Arrays.copyOf(CAPTURED, 32));

            detector.records(directory.resolve("flight"), "QuotesReceived")
                    .stop()
                    .assertSays(exitCode);
        }
    }

    @Test
    void tellTheEndOfACycleInTheLogButNotInTheShortForm() throws Exception {
        try (DatagramSocket feed = socket();
                Running detector = detector(feed, " --clock feed --brief --log-file a.log")) {
            publish(feed, CAPTURED);

            Shell.Said said = detector.records(directory.resolve("a.log"), "reports the end")
                    .stop();

            said.assertSays(ExitCode.OK, FOUND);
            assertFalse(said.out().contains("reports the end"), said.out());
        }
    }

    @Test
    void acceptQuotesThatAreNewByTheClockOfThisMachine() throws Exception {
        try (DatagramSocket feed = socket();
                Running detector = detector(feed, " --max-age " + Running.PATIENCE)) {
            publish(feed, quotedAt(Instant.now()));

            detector.prints(FOUND).stop().assertSays(ExitCode.OK);
        }
    }

    /** The product of the rates as they are printed is the factor as it is printed. */
    private static void assertMultipliesOut(String out) {
        double product = 1;
        Matcher rate = Pattern.compile(" × ([0-9.]+) = ").matcher(out);
        while (rate.find()) {
            product *= Double.parseDouble(rate.group(1));
        }
        Matcher factor = Pattern.compile("factor ([0-9.]+)").matcher(out);
        assertTrue(factor.find());
        assertEquals(Double.parseDouble(factor.group(1)), product, 2e-5); // four numbers of six digits
    }

    @ParameterizedTest
    @ValueSource(strings = {"old", "new"})
    void serveExternalSubscribers(String layout) throws Exception {
        Files.writeString(directory.resolve("quotes.csv"), "0,EUR,USD,1.5\n0,GBP,USD,1.25\n");
        try (DatagramSocket subscriber = socket();
                Running feed = Shell.in(directory)
                        .start("serve", "pricefeed", "--port", "0", "--script", "quotes.csv", "--layout", layout)) {
            byte[] request = ByteBuffer.allocate(6)
                    .putInt(0x7f000001)
                    .putShort((short) subscriber.getLocalPort())
                    .array();

            subscriber.send(new DatagramPacket(new byte[3], 3, InetAddress.getLoopbackAddress(), feed.port()));
            subscriber.send(new DatagramPacket(request, 6, InetAddress.getLoopbackAddress(), feed.port()));
            byte[] quotes = received(subscriber);

            assertEquals(64, quotes.length);
            int codesAt = layout.equals("old") ? 8 : 0;
            assertEquals("EURUSD", new String(quotes, codesAt, 6, StandardCharsets.US_ASCII));
            feed.stop().assertSays(ExitCode.OK, "has a new subscriber");
        }
    }

    @Test
    void warnIfEveryQuoteHasExpired() throws Exception {
        try (DatagramSocket feed = socket();
                Running detector = detector(feed, "")) {
            byte[] late = quotedAt(Instant.parse("2006-01-02T00:00:00Z"));
            publish(feed, late, late, late, late);

            Shell.Said said =
                    detector.prints("detector receives only expired quotes").stop();

            said.assertSays(ExitCode.UNREACHABLE, "use --clock feed");
            assertFalse(said.out().contains("serve pricefeed"), said.out());
        }
    }

    @Test
    void reportThatNoQuotesArrive() throws Exception {
        try (DatagramSocket mute = socket()) {
            Shell.Said said = Shell.in(directory)
                    .run(
                            "live",
                            "arbitrage",
                            "127.0.0.1:" + mute.getLocalPort(),
                            "--silence-after",
                            "50ms",
                            "--for",
                            "300ms");

            assertEquals(ExitCode.UNREACHABLE, said.exitCode());
            assertTrue(said.complaints().contains("no quotes from the price feed at 127.0.0.1:"), said.err());
        }
    }
}
