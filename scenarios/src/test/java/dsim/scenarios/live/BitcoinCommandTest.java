package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Amount;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockFile;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.script.CoinbaseScript;
import dsim.algorithms.bitcoin.tamper.Miner;
import dsim.reports.print.PlainText;
import dsim.scenarios.MainNetwork;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code live bitcoin --offline}. */
class BitcoinCommandTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final ImmutableList<Block> REGTEST = ServedBlocks.REGTEST.atLeastTo(351);

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void open() {
        shell = Shell.in(directory);
    }

    private Shell.Said live(String options) {
        if (options.contains("shipped") && !options.contains("--network")) {
            MainNetwork.blocks();
        }
        return shell.run(("live bitcoin " + options).split(" ", -1));
    }

    private JsonNode json(String options) {
        Shell.Said said = live(options + " --json");
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return JSON.readTree(said.out());
    }

    /** What was said, wherever its lines are broken. */
    private static String words(Shell.Said said) {
        return said.out().replaceAll("\\s+", " ");
    }

    @Test
    @Tag("bitcoin-data")
    void printsTheFirstPaymentOfTheBlockchain() {
        Shell.Said said = live("--offline shipped --height 170");

        assertEquals(ExitCode.OK, said.exitCode());
        assertTrue(said.out().contains("old payee  P2PK 1Q2TWHE3GMdB6BZKafqwxXtWAWgFt5Jvm3"));
        assertTrue(said.out().lines().allMatch(line -> line.length() <= PlainText.WIDTH), said.out());
    }

    @Test
    @Tag("bitcoin-data")
    void matchesHashesOfAnIndependentProgram() { // tamper-vectors.tsv
        JsonNode tampering = json("--offline shipped --height 170").get("tampering");

        assertEquals(
                "9ce9dd894b20d55c0ad3e58d44f8f13a281214c63e88d3ae620fff63ecd5bb56",
                tampering.get("new-txid").asString());
        assertEquals(
                "9563a88a61737e8e650e36fb28c04397b5cd230512253a39ac41e3bf6a73a08a",
                tampering.get("new-merkle-root").asString());
        assertEquals(
                "af4a4e8bb7e4251f825422cca7689829d7374ceff06cf85c62fb42f6a934666f",
                tampering.get("new-hash").asString());
        assertEquals(
                "[\"bad-txnmrklroot\",\"high-hash\"]",
                JSON.writeValueAsString(tampering.get("steps").findValuesAsString("reject").stream()
                        .filter(name -> name.equals("bad-txnmrklroot") || name.equals("high-hash"))
                        .distinct()
                        .toList()));
        assertTrue(JSON.writeValueAsString(tampering).contains("block-script-verify-flag-failed"));
    }

    /** The file ends with the lock time of the coinbase, which the merkle root covers. */
    @Test
    void listsTheViolationsOfABlockInJson() throws IOException {
        writeRegtest("chain.blk", 1);
        byte[] bytes = Files.readAllBytes(directory.resolve("chain.blk"));
        bytes[bytes.length - 1] ^= 1;
        Files.write(directory.resolve("chain.blk"), bytes);

        JsonNode broken = JSON.readTree(
                live("--offline chain.blk --height 1 --no-tamper --json").out());
        JsonNode sound = json("--offline shipped --network regtest --height 1");

        assertEquals("bad-txnmrklroot", broken.at("/rules/0/reasons/0/reject").asString(), broken.toString());
        assertEquals(0, sound.requiredAt("/rules/0/reasons").size());
        assertTrue(sound.requiredAt("/block/pow-ok").asBoolean());
    }

    @Test
    void reportsABlockWithOnlyACoinbase() {
        String out = words(live("--offline shipped --network regtest --height 1"));

        assertTrue(out.contains("the coinbase is the only transaction; no signature covers it"), out);
        assertTrue(out.contains("the coinbase, the only transaction, has no signature"), out);
    }

    @Test
    void acceptsAnAddressOrAScript() {
        JsonNode toAddress = json("--offline shipped --network regtest --height 151 --tx 1 --output 1 --to"
                + " bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080");
        JsonNode toScript = json("--offline shipped --network regtest --height 151 --to 51");

        assertEquals(
                "0014751e76e8199196d454941c45d1b3a323f1433bd6",
                toAddress.get("tampering").get("new-script").asString());
        assertEquals(1, toAddress.get("tampering").get("output").asInt());
        assertEquals("51", toScript.get("tampering").get("new-script").asString());
    }

    @Test
    void reportsThatAMinedRedirectedCoinbaseIsValid() throws IOException {
        writeRegtest("chain.blk", 3);

        JsonNode report = json("--offline chain.blk --height 2 --mine");
        Shell.Said said = live("--offline chain.blk --height 3 --mine");

        JsonNode steps = report.get("tampering").get("steps");
        JsonNode last = steps.get(steps.size() - 1);
        assertEquals("regtest", report.get("network").asString());
        assertTrue(last.get("reject").isNull(), report.toString());
        assertTrue(last.get("pow-ok").asBoolean());
        assertEquals(
                report.get("block").get("hash").asString(),
                report.get("next-block").get("previous").asString());
        said.assertSays(0, "does not replace the original");

        String next = said.out()
                .substring(said.out().indexOf("--offline chain.blk"))
                .lines()
                .findFirst()
                .orElseThrow();
        assertEquals(
                "high-hash",
                json(next).get("tampering").get("steps").get(1).get("reject").asString());
    }

    @Test
    void skipsMiningAtHighDifficulty() throws IOException {
        Files.write(
                directory.resolve("genesis.bin"),
                BitcoinNetwork.MAIN.genesis().toBytes().toByteArray());

        String out = words(live("--offline genesis.bin --height 0 --mine"));

        assertTrue(
                out.contains("4,295,032,833 hashes expected to redo the proof of work, more than --mine-max allows"),
                out);
    }

    @Test
    void readsHexadecimalBlocks() throws IOException {
        Block block = REGTEST.get(151);
        Files.writeString(directory.resolve("151.hex"), block.toBytes().toHex() + "\n");
        Files.write(directory.resolve("151.bin"), block.toBytes().toByteArray());

        Shell.Said hex = live("--offline 151.hex --network regtest --height 151");
        Shell.Said raw = live("--offline 151.bin --network regtest --height 151");

        assertEquals(5, hex.exitCode(), hex.err());
        assertEquals(raw.out().replace("151.bin", "151.hex"), hex.out());
        assertTrue(raw.out().contains("5 spend unknown outputs"), raw.out());
    }

    @Test
    void failsForAnInvalidBlock() throws IOException {
        byte[] bytes = REGTEST.get(151).toBytes().toByteArray();
        bytes[300] ^= 1;
        Files.write(directory.resolve("broken.bin"), bytes);

        Shell.Said said = live("--offline broken.bin --network regtest --height 151 --no-tamper");

        assertEquals(ExitCode.FAILED, said.exitCode());
        assertTrue(said.out().contains("nodes reject this block: bad-txnmrklroot"), said.out());
    }

    @Test
    void writesASelfContainedHtmlReport() throws IOException {
        Shell.Said said = live("--offline shipped --network regtest --height 151 --html block.html");
        String page = Files.readString(directory.resolve("block.html")).replace("<wbr>", "");

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertTrue(page.startsWith("<!DOCTYPE html>"));
        assertTrue(page.contains("45e1177382588f8f3066c50edb27c0f0f8f5fee369a59ef256952f22b499bf93")
                && page.contains("bad-txnmrklroot"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "--offline nofile | no such file: 'nofile'",
                "--offline shipped --network regtest | contains 352 blocks: select one by --height N, --su-id ID or --index I",
                "--offline shipped --network regtest --height 10001 | no block is known to have height 10001, the highest one is 10000",
                "--offline shipped --network regtest --height -1 | --height -1: ",
                "--offline shipped --network regtest --index 10001 | no block at index 10001, the last index is 10000",
                "--offline shipped --network regtest --height 151 --index 3 | the block has height 3, not 151",
                "--offline shipped --network regtest --height 151 --to 1Q2T | its checksum is wrong, check for missing characters",
                "--offline shipped --network regtest --height 151 --to 1Q2TWHE3GMdB6BZKafqwxXtWAWgFt5Jvm3 | it is an address of main",
                "--offline shipped --height 2 --network regtest --index 3 | the block has height 3, not 2",
                "--offline shipped --height 2 --network mainnet | 'main' or 'test3' or 'test4' or 'signet' or"
                        + " 'regtest'",
                "--offline shipped --network regtest --height 2 --no-tamper --mine | --no-tamper excludes",
                "--offline shipped --network regtest --height 2 --submit | --submit requires a peer",
            })
    void rejectsInvalidOptions(String options, String because) {
        Shell.Said said = live(options);

        assertEquals(ExitCode.USAGE, said.exitCode(), said.out());
        assertTrue(said.complaints().contains(because), said.err());
        assertEquals("", said.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        151 | --tx 6     | there is no transaction 6: the block has 0 to 5
        151 | --output 2 | there is no output 2: transaction 1 has 0 to 1
        45  | --tx 1     | there is no transaction 1: the block has only its coinbase
        """)
    void showsABlockThatLacksTheChosenOutput(int height, String choice, String because) {
        Shell.Said said = live("--offline shipped --network regtest --json --height " + height + " " + choice);

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertTrue(said.complaints().contains(because), said.err());
        assertTrue(said.out().contains(REGTEST.get(height).hash().toString()), said.out());
        assertTrue(JSON.readTree(said.out()).path("tampering").isEmpty(), said.out());
    }

    @Test
    void refusesAFileOfAnotherNetwork() throws IOException {
        writeRegtest("chain.blk", 3);

        live("--offline chain.blk --height 2 --network main")
                .assertSays(ExitCode.USAGE, "its blocks belong to regtest, not to main");
    }

    @Test
    void tampersWithAPaymentOfTheShippedRegtestChain() {
        live("--offline shipped --network regtest --height 151")
                .assertSays(
                        ExitCode.OK,
                        "block 151 of regtest: 6 transactions",
                        "header-untouched bad-txnmrklroot",
                        "merkle-fixed bad-witness-merkle-match",
                        "witness-fixed block-script-verify-flag-failed");
    }

    @Test
    void reportsWhereAFileIsTruncated() throws IOException {
        byte[] bytes = REGTEST.get(151).toBytes().toByteArray();
        Files.write(directory.resolve("half.bin"), Arrays.copyOf(bytes, 600));

        Shell.Said said = live("--offline half.bin");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals(
                "dsim: half.bin: a count of 106 at byte 518, but only 81 bytes are left; a block file of a current node"
                        + " can be read only with the file xor.dat beside it\n",
                said.complaints());
    }

    /** Bitcoin Core 28 and later combine each byte of their block files with a key of 8 bytes. */
    @Test
    void readsObfuscatedBlockFiles() throws IOException {
        byte[] key = {1, -2, 3, -4, 5, -6, 7, -8};
        byte[] file = BlockFile.bytes(BitcoinNetwork.REGTEST, REGTEST);
        for (int i = 0; i < file.length; i++) {
            file[i] ^= key[i % key.length];
        }
        Files.write(directory.resolve("blk00000.dat"), file);

        Shell.Said without = live("--offline blk00000.dat --height 151");
        Files.write(directory.resolve("xor.dat"), key);
        JsonNode report = json("--offline blk00000.dat --height 151");

        assertEquals(ExitCode.USAGE, without.exitCode());
        assertTrue(without.complaints().contains("only with the file xor.dat beside it"), without.err());
        assertEquals(
                "45e1177382588f8f3066c50edb27c0f0f8f5fee369a59ef256952f22b499bf93",
                report.get("block").get("hash").asString());
    }

    @Test
    void writesTheTamperedBlock() {
        JsonNode report = json("--offline shipped --network regtest --height 4567 --write-block tampered.hex");

        Shell.Said said = live("--offline tampered.hex --network regtest --height 4567 --no-tamper --json");

        assertEquals(ExitCode.FAILED, said.exitCode());
        assertEquals(
                report.get("tampering").get("new-hash"),
                JSON.readTree(said.out()).get("block").get("hash"));
    }

    @Test
    void callsATestBlockValidOnlyIfItHasCheckedItsSignatures() {
        json("--offline shipped --network regtest --height 151 --write-block tampered.hex");

        JsonNode original = json("--offline shipped --network regtest --height 151 --no-tamper");

        assertEquals("pass", original.get("verdict").asString());
        assertTrue(original.get("valid").asBoolean());
        for (String tampering : List.of("", " --no-tamper")) {
            Shell.Said said = live("--offline tampered.hex --json" + tampering);
            JsonNode forged = JSON.readTree(said.out());
            assertEquals(5, said.exitCode());
            assertTrue(forged.get("valid").isNull());
            assertFalse(said.out().contains("is valid"), said.out());
        }
    }

    @Test
    void selectsTheBlockOfAStudentIdInAFile() {
        assertEquals(
                170,
                json("--offline shipped --network regtest --su-id 1230170")
                        .get("height")
                        .asInt());
    }

    @Test
    void reportsAnUnchangedPayee() {
        String payee = "76a9142eb81e9694ecaa680ad73d2b5c7fc0054e353f1388ac";
        String out = words(live("--offline shipped --network regtest --height 151 --output 1 --tx 1 --to " + payee));
        String same = words(live("--offline shipped --network regtest --height 151 --to " + payee));

        assertTrue(out.contains("nodes reject the tampered block"), out);
        assertTrue(same.contains("the block is unchanged: the output already has this payee"), same);
    }

    @Test
    void printsTheChangeAndItsConsequencesFirst() {
        String out = live("--offline shipped --network regtest --height 151").out();

        assertTrue(out.indexOf("new hash") < out.indexOf("Why nodes reject it"), out);
        assertTrue(out.indexOf("Why nodes reject it") < out.indexOf("Original and tampered block"), out);
    }

    /** A separate chain, whose coinbases contain their height and pay an unspendable output. */
    private void writeRegtest(String name, int heightMax) throws IOException {
        ChainWriter out = new ChainWriter();
        BlockHeader previous = BitcoinNetwork.REGTEST.genesis().header();
        put(BitcoinNetwork.REGTEST.genesis(), out);
        for (int height = 1; height <= heightMax; height++) {
            ByteString says = new ChainWriter()
                    .putBytes(CoinbaseScript.startFor(height))
                    .putByte(0)
                    .toByteString();
            Transaction coinbase = new Transaction(
                    1,
                    ImmutableList.of(new TxIn(OutPoint.NONE, new Script(says), TxIn.FINAL, ImmutableList.of())),
                    ImmutableList.of(new TxOut(50 * Amount.COIN, Script.ofHex("51"))),
                    0);
            BlockHeader header = new BlockHeader(
                    0x20000000, previous.hash(), coinbase.txid(), previous.time() + 1, previous.target(), 0);
            previous = Miner.mine(header, 1000, tries -> true).header().orElseThrow();
            put(new Block(previous, ImmutableList.of(coinbase)), out);
        }
        Files.write(directory.resolve(name), out.toByteArray());
    }

    private static void put(Block block, ChainWriter out) {
        out.putInt(Integer.reverseBytes(BitcoinNetwork.REGTEST.magic())).putInt(block.size());
        block.write(out);
    }
}
