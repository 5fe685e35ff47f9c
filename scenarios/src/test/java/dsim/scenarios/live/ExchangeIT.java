package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonParser;
import dsim.actor.DisconnectCause;
import dsim.scenarios.live.WebSocketServer.Client;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `live arbitrage` against exchanges on loopback, over real TLS. Every recording must replay.
class ExchangeIT {

    private static final String PASSWORD = "for-tests";

    /// USDT → ETH → BTC → USDT before fees, once the bid of ETH/BTC is 0.052.
    private static final double GAIN = 0.052 * 50_000 / 2501;

    private static SSLContext usual;
    private static SSLContext trusting;

    @TempDir
    private Path directory;

    private WebSocketServer server;

    @BeforeAll
    static void makeCertificate(@TempDir Path keys) throws Exception {
        Process keytool = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-genkeypair",
                        "-keyalg",
                        "EC",
                        "-dname",
                        "CN=localhost",
                        "-ext",
                        "san=dns:localhost",
                        "-storepass",
                        PASSWORD,
                        "-keystore",
                        "keys.p12")
                .directory(keys.toFile())
                .start();
        assertEquals(0, keytool.waitFor());
        KeyStore store = KeyStore.getInstance(keys.resolve("keys.p12").toFile(), PASSWORD.toCharArray());
        KeyManagerFactory own = KeyManagerFactory.getInstance("PKIX");
        own.init(store, PASSWORD.toCharArray());
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        usual = SSLContext.getDefault();
        trusting = SSLContext.getInstance("TLS");
        trusting.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
    }

    @BeforeEach
    void listen() throws IOException {
        SSLContext.setDefault(trusting);
        server = new WebSocketServer(trusting.getServerSocketFactory());
    }

    @AfterEach
    void close() throws IOException {
        SSLContext.setDefault(usual);
        server.close();
    }

    private Running start(String host, String options) {
        return Shell.in(directory)
                .start(("live arbitrage wss://" + host + ":" + server.port() + "/v2 --record x.rec --json " + options)
                        .split(" ", -1));
    }

    private Running kraken(String options) {
        return start("localhost", "--exchange kraken --silence-after 5min " + options);
    }

    /// Waits until the recording matches, and returns the report after comparing it with the replay's.
    private JsonObject finish(Running run, String recorded, int exitCode) throws Exception {
        Shell.Said said = run.records(directory.resolve("x.rec"), recorded).stop();
        said.assertSays(exitCode);
        JsonObject report = JsonParser.object().from(said.out());
        Shell.Said replay = Shell.in(directory).run("replay", "x.rec", "--json");
        JsonObject replayed = JsonParser.object().from(replay.out());
        assertEquals(Objects.requireNonNull(report.get("digest")), replayed.get("digest"));
        assertEquals(report.get("market"), replayed.get("market"));
        assertNotEquals(3, replay.exitCode());
        return report;
    }

    private Client listPairs() throws Exception {
        Client client = server.accept().upgrade();
        client.send("{'channel':'status','data':[{'system':'online','connection_id':9223372036854788153}]}");
        assertEquals("{'method':'subscribe','params':{'channel':'instrument'}}", client.receive(WebSocketServer.TEXT));
        client.send("""
                {'channel':'instrument','data':{'pairs':[{'symbol':'BTC/USDT','status':'online'},{'symbol':'ETH/USDT','status':'online'},
                {'symbol':'ETH/BTC','status':'online'},{'symbol':'SOL/BTC','status':'cancel_only'},{'symbol':'=<b>/BTC','status':'online'}]}}""");
        return client;
    }

    private Client subscribe() throws Exception {
        Client client = listPairs();
        assertEquals(
                "{'method':'subscribe','params':{'channel':'ticker','event_trigger':'bbo','symbol':['BTC/USDT','ETH/USDT','ETH/BTC']}}",
                client.receive(WebSocketServer.TEXT));
        return client;
    }

    private static void ticker(Client client, String pair, double bid, double ask) throws IOException {
        client.send("{'channel':'ticker','new':[{}],'data':[{'symbol':'" + pair + "','bid':" + bid
                + ",'bid_qty':2,'ask':" + ask + ",'ask_qty':3}]}");
    }

    private Client publishCycle() throws Exception {
        Client client = subscribe();
        ticker(client, "BTC/USDT", 50_000, 50_010);
        ticker(client, "ETH/USDT", 2500, 2501);
        ticker(client, "ETH/BTC", 0.052, 0.0521);
        return client;
    }

    @Test
    void showsTheNearestMiss() throws Exception {
        try (Running run = kraken("--fee 2% --currencies all")) {
            publishCycle();
            JsonObject report = finish(run, "BestTriangle", 0);

            assertEquals(new JsonArray(), report.getArray("warnings"));
            JsonObject miss = report.getObject("nearestMiss");
            assertEquals(GAIN, miss.getDouble("factorBeforeFees"), 1e-12);
            assertEquals(GAIN * Math.pow(0.98, 3), miss.getDouble("factor"), 1e-12);
            assertEquals(1 - 1 / Math.cbrt(GAIN), miss.getDouble("breakEvenFee"), 1e-12);
            assertEquals(2 * 2501 / 50_000.0 / 0.98 / 0.98, miss.getDouble("amount"), 1e-12, "the BTC that buy 2 ETH");
            assertEquals(
                    "buy ETH/USDT at 2501",
                    report.getArray("nearestMissExchanges").getObject(1).get("quote"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"drop", "close", "maintenance", "garbage", "oversize"})
    @Tag("proof")
    void forgetsAllPricesWithTheConnection(String how) throws Exception {
        try (Running run = kraken("--currencies btc,eth,usdt")) {
            Client client = publishCycle();
            run.records(directory.resolve("x.rec"), "CycleFound");
            switch (how) {
                case "drop" -> client.socket.shutdownOutput();
                case "close" -> client.control(WebSocketServer.CLOSE, "");
                case "maintenance" -> client.send("{'channel':'status','data':[{'system':'maintenance'}]}");
                case "garbage" -> client.send("{'a':" + "[".repeat(100) + "]".repeat(100) + "}");
                default -> client.socket.getOutputStream().write(HexFormat.of().parseHex("817f0000000001000000"));
            }
            JsonObject report = finish(run, "Interrupted", 0);

            JsonObject found = report.getArray("opportunities").getObject(0);
            assertEquals(GAIN * Math.pow(0.992, 3), found.getDouble("factor"), 1e-12);
            assertEquals("price withdrawn", found.get("end"));
            assertEquals(1, report.getArray("gaps").size());
        }
    }

    @Test
    @Tag("proof")
    void connectsAgainAfterSilence() throws Exception {
        try (Running run = start("localhost", "--exchange binance --pairs ETH/BTC --silence-after 10ms")) {
            Client first = server.accept().upgrade();
            bookTicker(first, "ETHBTC", 1, 2); // before the first pong, the detector is patient
            first.receive(WebSocketServer.TEXT);
            bookTicker(server.accept().upgrade(), "ETHBTC", 3, 4);

            JsonObject report = finish(run, "bid 3 ask 4", 0);

            assertEquals(
                    "the connection fell silent",
                    report.getArray("gaps").getObject(0).get("cause"));
        }
    }

    private static void bookTicker(Client client, String symbol, double bid, double ask) throws IOException {
        client.send("{'stream':'any','data':{'u':1,'s':'" + symbol + "','b':'" + bid + "','B':'2','a':'" + ask
                + "','A':'3'}}");
    }

    @Test
    void hearsBinanceAndAnswersItsPing() throws Exception {
        try (Running run =
                start("localhost", "--exchange binance --pairs 币安/BTC,BTC/USDT,币安/USDT --silence-after 5min")) {
            Client client = server.accept().upgrade();
            assertEquals(
                    "{'method':'SUBSCRIBE','params':['币安btc@bookTicker','btcusdt@bookTicker','币安usdt@bookTicker'],'id':1}",
                    client.receive(WebSocketServer.TEXT));
            client.control(WebSocketServer.PING, "1234");
            assertEquals("1234", client.receive(WebSocketServer.PONG));
            bookTicker(client, "BTCUSDT", 50_000, 50_010);
            bookTicker(client, "币安USDT", 2500, 2501);
            bookTicker(client, "币安BTC", 0.052, 0.0521);

            JsonObject report = finish(run, "CycleFound", 0);
            JsonObject found = report.getArray("opportunities").getObject(0);

            assertEquals(GAIN * Math.pow(0.999, 3), found.getDouble("factor"), 1e-12);
            assertEquals("币安/USDT", report.getArray("steps").getObject(1).get("market"));
        }
    }

    @Test
    void runsTheRecordingInTheSimulator() throws Exception {
        try (Running run = kraken("--fee 0.1%")) {
            publishCycle()
                    .send(
                            "{'channel':'instrument','type':'update','data':{'pairs':[{'symbol':'ETH/BTC','status':'post_only'}]}}");
            finish(run, "CycleEnded", 0);
        }

        Shell.Said said = Shell.in(directory).run("run", "x.rec", "--latency", "1us", "--json");

        said.assertSays(0);
        JsonArray delays = JsonParser.object().from(said.out()).getArray("sightings");
        assertEquals(1, delays.size());
        assertEquals("BTC → USDT → ETH → BTC", delays.getObject(0).get("cycle"));
        assertTrue(delays.getObject(0).getLong("lasted") > 0);
    }

    @ParameterizedTest
    @CsvSource({
        "403, FORBIDDEN",
        "404, NO_WEBSOCKET",
        "418, TOO_MANY_REQUESTS",
        "429, TOO_MANY_REQUESTS",
        "451, BLOCKED_BY_LAW",
        "503, SERVER_ERROR"
    })
    @Tag("proof")
    void namesARefusal(int status, DisconnectCause.Kind cause) throws Exception {
        try (Running run = kraken("--fee 1%")) {
            server.accept().respond(status + " No\r\nRetry-After: 120");

            String summary = finish(run, "retryIn=PT2M", 4).getString("summary");

            assertTrue(
                    summary.contains(cause.description() + " (HTTP " + status) && summary.contains(cause.advice()),
                    summary);
        }
    }

    @Test
    void waitsUntilTheDateThatARefusalNames() throws Exception {
        try (Running run = kraken("--fee 1%")) {
            server.accept()
                    .respond(
                            "429 No\r\nDate: Fri, 31 Dec 1999 23:56:59 GMT\r\nRetry-After: Fri, 31 Dec 1999 23:59:59 GMT");

            assertTrue(finish(run, "retryIn=PT3M", 4).getString("summary").contains("HTTP 429"));
        }
    }

    @ParameterizedTest
    @CsvSource({"localhost, false, UNTRUSTED_CERTIFICATE", "127.0.0.1, true, WRONG_CERTIFICATE"})
    void refusesABadCertificate(String host, boolean isTrusted, DisconnectCause.Kind cause) throws Exception {
        SSLContext.setDefault(isTrusted ? trusting : usual);
        try (Running run = start(host, "--exchange kraken")) {
            assertThrows(IOException.class, server::accept);

            String summary = finish(run, "Interrupted", 4).getString("summary");

            assertTrue(summary.contains(cause.description()), summary);
        }
    }

    @Test
    void triesAgainAfterAServerError() throws Exception {
        try (Running run = kraken("--fee 2%")) {
            server.accept().respond("503 Busy");
            publishCycle();

            JsonObject report = finish(run, "BestTriangle", 0);

            assertEquals(3, report.getObject("market").getInt("pairs"));
            assertTrue(report.get("next").toString().contains("run x.rec --latency 150ms --fee 0%"));
        }
    }

    @ParameterizedTest
    @CsvSource({"Retry-After, x, 65", "Retry-After, 9, 65", "Retry-After, x, 3", "Date, x, 65"})
    void triesAgainAfterAServerErrorWithAnUnreadableHeader(String header, String character, int length)
            throws Exception {
        try (Running run = kraken("--fee 2%")) {
            server.accept().respond("503 Busy\r\n" + header + ": " + character.repeat(length));

            assertTrue(finish(run, "retryIn=PT[0-9.]+S", 4).getString("summary").contains("HTTP 503"));
        }
    }

    @Test
    void forgetsAServerErrorWhenTheNextAttemptWorks() throws Exception {
        try (Running run = kraken("--fee 2%")) {
            server.accept().respond("503 Busy");
            subscribe();

            assertEquals(-1, finish(run, "PairsChosen", 4).getString("summary").indexOf("HTTP"));
        }
    }

    /// In an ordinary market, many short cycles pay before fees, and none after them.
    @Test
    void showsWhatASlowerLineCosts() throws Exception {
        try (Running run = kraken("--fee 2%")) {
            Client client = publishCycle();
            for (int cycle = 2; cycle <= 20; cycle++) {
                ticker(client, "ETH/BTC", 0.05, 0.0501);
                ticker(client, "ETH/BTC", 0.052, 0.0521);
            }
            ticker(client, "ETH/BTC", 0.052, 7);
            finish(run, "ask 7", 0);
        }

        for (String fee : List.of("2%", "0%")) {
            Shell.Said said =
                    Shell.in(directory).run("run", "x.rec", "--latency=150ms", "--until=5min", "--brief", "--fee", fee);

            said.assertSays(0, fee.equals("0%") ? "20 chances" : "--fee 0%");
        }
    }

    @Test
    void namesTheUsualPath() throws Exception {
        try (Running run = start("localhost", "--exchange binance")) {
            server.accept().respond("404 No");
            assertTrue(finish(run, "Interrupted", 4).getString("summary").contains("/stream"));
        }
    }

    @Test
    void countsThePairsWithoutAPrice() throws Exception {
        try (Running run = kraken("--currencies all")) {
            ticker(subscribe(), "BTC/USDT", 3, 4);
            String answer = finish(run, "bid 3 ask 4", 0).getArray("answer").toString();
            assertTrue(answer.contains("3 pairs, but 2 "), answer);
        }
    }

    @Test
    void namesAnUnknownPair() throws Exception {
        try (Running run = kraken("--pairs BTC/ETH")) {
            listPairs();

            assertTrue(finish(run, "PairsChosen", 2).getString("summary").contains("BTC/ETH"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--fee 1%",
                "--exchange binance --currencies all",
                "--exchange kraken --pairs ETHBTC",
                "--exchange kraken --currencies BTC",
                "--exchange kraken --currencies BTC,ETH --pairs ETH/BTC",
                "--exchange kraken --fee 100%"
            })
    void refusesOptionsThatDoNotFit(String options) {
        Shell.in(directory)
                .run(("live arbitrage ws://127.0.0.1:" + server.port() + " " + options).split(" ", -1))
                .assertSays(2);
    }
}
