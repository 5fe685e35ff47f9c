package dsim.scenarios.catalogue;

import static dsim.scenarios.catalogue.PrintedRun.numbersIn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// The numbers of the Bitcoin lab, worked out from the rules of the protocol with nothing but SHA-256.
class BitcoinNumbersTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String NEW_SCRIPT = "76a914" + "11".repeat(20) + "88ac";
    private static final String TARGET = "7fffff" + "0".repeat(58);

    @TempDir
    private Path directory;

    /// The student number selects block 460. The reward has been halved 460 / 150 = 3 times, to 6.25 BTC.
    @Test
    void aNewPayeeChangesEveryHash() {
        PrintedRun run = PrintedRun.of(directory, 0, "run bitcoin-lab", "nodes.client.params.su-id=1230460");
        JsonNode change = run.json().get("tampering");
        String oldId = hash(coinbase(change.get("old-script").asString()));
        String newId = hash(coinbase(NEW_SCRIPT));
        String oldHeader = change.get("old-header").asString();
        String newHeader = oldHeader.substring(0, 72) + reversed(newId) + oldHeader.substring(136);

        assertEquals(625_000_000, change.get("value").asLong());
        assertTrue(numbersIn(run.sentence("only transaction")).endsWith("6.25"));
        assertEquals("6.25 0 0", numbersIn(run.sentence("moves")));
        assertEquals(reversed(oldId), oldHeader.substring(72, 136));
        Map.of(
                        "old-txid",
                        oldId,
                        "new-txid",
                        newId,
                        "old-merkle-root",
                        oldId,
                        "new-merkle-root",
                        newId,
                        "new-script",
                        NEW_SCRIPT,
                        "new-header",
                        newHeader,
                        "old-hash",
                        hash(oldHeader),
                        "new-hash",
                        hash(newHeader))
                .forEach((field, value) -> assertEquals(value, change.get(field).asString(), field));
        assertEquals(
                List.of(
                        row(change.get("old-payee").asString(), "P2PKH mh5CE8Nbj38iND267s4XnvhSmhDW7yWc6Q"),
                        row(oldId, newId),
                        row(oldId, newId),
                        row(hash(oldHeader), hash(newHeader)),
                        row(TARGET, TARGET)),
                run.rows("/beforeAndAfter", "original", "tampered"));
        assertTrue(hash(oldHeader).compareTo(TARGET) <= 0 && hash(newHeader).compareTo(TARGET) > 0);
        assertEquals("2", numbersIn(change.get("mining").asString()), "every second hash meets the target");
        assertEquals(
                List.of("bad-txnmrklroot | false | true", "high-hash | true | false"),
                run.rows("/tampering/steps", "reject", "merkle-ok", "pow-ok"));
        assertEquals(List.of(hash(oldHeader), hash(newHeader)), run.rows("/peers", "hash"));
        assertEquals(0, run.metric("tampered.spread") + run.metric("tampered.left") + run.metric("peers.failed"));
    }

    /// The bits 0x18058436 mean a target of 0x18 = 24 bytes that begins with 058436, so 8 zero bytes precede it.
    @Test
    void aHardTargetKeepsItsDigits() throws IOException {
        String coinbase = coinbase("76a914" + "22".repeat(20) + "88ac");
        String header = "04000000" + "07".repeat(32) + reversed(hash(coinbase)) + "00000060" + reversed("18058436")
                + "00000000";
        Files.writeString(directory.resolve("block.hex"), header + "01" + coinbase);

        PrintedRun run = PrintedRun.of(directory, 1, "live bitcoin --offline block.hex");

        assertEquals(
                "00".repeat(8) + "058436000000…",
                run.json().at("/beforeAndAfter/4/original").asString());
    }

    /// A fetch takes one round trip each for TCP, the versions and the block, and three for 4,567 headers in lists of
    /// 2,000. Each of the two tampered blocks gets a connection of its own. On each connection, the peer announces two
    /// features and pings. The client pings after a tampered block. That ping and the client's pong are dropped,
    /// because the peer has disconnected.
    @Test
    void everyMessageHasItsReason() {
        PrintedRun run = PrintedRun.of(
                directory, 0, "run bitcoin-lab", "network={latency: 100ms, tcp: simple}", "nodes.client.start=1s");

        assertEquals(6 * 0.2, run.metric("fetch.duration"), 1e-3);
        assertEquals(
                Map.of(
                        "Version",
                        6,
                        "Verack",
                        6,
                        "Other",
                        6,
                        "GetHeaders",
                        3,
                        "Headers",
                        3,
                        "GetData",
                        1,
                        "BlockMessage",
                        3,
                        "Ping",
                        5,
                        "Pong",
                        3),
                run.messages());
        assertEquals(4, run.metric("messages.dropped"));
        assertEquals(2, run.number("/checks/1/judged/count"));
    }

    @Test
    void theFailedCheckNamesTheClientWithoutABlock() {
        PrintedRun run = PrintedRun.of(
                directory, 1, "run bitcoin-lab", "nodes.client.count=2", "faults=[{at: 50ms, crash: client1}]");

        assertTrue(run.json().at("/checks/0/says").asString().startsWith("client1 "));
    }

    /// Version 1, one input whose script pushes the height 0x01cc, one output of 0x2540be40 satoshis, and no lock time.
    private static String coinbase(String script) {
        return "01000000" + "01" + "00".repeat(32) + "ffffffff" + "0302cc01" + "ffffffff" + "01" + "40be402500000000"
                + "19" + script + "00000000";
    }

    private static String hash(String hex) {
        byte[] once = Hashing.sha256().hashBytes(HEX.parseHex(hex)).asBytes();
        return reversed(Hashing.sha256().hashBytes(once).toString());
    }

    private static String reversed(String hex) {
        byte[] bytes = HEX.parseHex(hex);
        Bytes.reverse(bytes);
        return HEX.formatHex(bytes);
    }

    private static String row(String original, String tampered) {
        return ends(original) + " | " + ends(tampered);
    }

    private static String ends(String text) {
        return text.substring(0, 10) + "…" + text.substring(text.length() - 10);
    }
}
