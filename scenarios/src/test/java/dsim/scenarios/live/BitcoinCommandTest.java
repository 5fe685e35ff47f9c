package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** {@code live bitcoin --offline}. */
class BitcoinCommandTest {

    private static final ObjectMapper JSON = new ObjectMapper();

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
    void printsTheFirstPaymentOfTheBlockchain() {
        Shell.Said said = live("--offline shipped --height 170");

        assertEquals(ExitCode.OK, said.exitCode());
        assertTrue(said.out().contains("old payee  P2PK 1Q2TWHE3GMdB6BZKafqwxXtWAWgFt5Jvm3"));
        assertTrue(said.out().lines().allMatch(line -> line.length() <= PlainText.WIDTH), said.out());
    }

    @Test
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

    @Test
    void reportsABlockWithOnlyACoinbase() {
        String out = words(live("--offline shipped --height 1"));

        assertTrue(out.contains("the coinbase is the only transaction; no signature covers it"), out);
        assertTrue(out.contains("the coinbase, the only transaction, has no signature"), out);
    }

    @Test
    void acceptsAnAddressOrAScript() {
        JsonNode toAddress = json("--offline shipped --height 170 --tx 1 --output 1 --to"
                + " bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4");
        JsonNode toScript = json("--offline shipped --height 170 --to 51");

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
    void skipsMiningAtHighDifficulty() {
        String out = words(live("--offline shipped --height 170 --mine"));

        assertTrue(
                out.contains("4,295,032,833 hashes expected to redo the proof of work, more than --mine-max allows"),
                out);
    }

    @Test
    void readsHexadecimalBlocks() throws IOException {
        Block block = MainNetwork.blocks().get(170);
        Files.writeString(directory.resolve("170.hex"), block.toBytes().toHex() + "\n");
        Files.write(directory.resolve("170.bin"), block.toBytes().toByteArray());

        Shell.Said hex = live("--offline 170.hex --height 170");
        Shell.Said raw = live("--offline 170.bin --height 170");

        assertEquals(ExitCode.OK, hex.exitCode(), hex.err());
        assertEquals(raw.out().replace("170.bin", "170.hex"), hex.out());
        assertTrue(raw.out().contains("1 spends unknown outputs"), raw.out());
    }

    @Test
    void failsForAnInvalidBlock() throws IOException {
        byte[] bytes = MainNetwork.blocks().get(170).toBytes().toByteArray();
        bytes[100] ^= 1;
        Files.write(directory.resolve("broken.bin"), bytes);

        Shell.Said said = live("--offline broken.bin --height 170 --no-tamper");

        assertEquals(ExitCode.FAILED, said.exitCode());
        assertTrue(said.out().contains("nodes reject this block: bad-txnmrklroot"), said.out());
    }

    @Test
    void writesASelfContainedHtmlReport() throws IOException {
        Shell.Said said = live("--offline shipped --height 2812 --html block.html");
        String page = Files.readString(directory.resolve("block.html"));

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertTrue(page.startsWith("<!DOCTYPE html>"));
        assertTrue(page.contains("ce14dba695b696678eb315f97bc0ffd1eb565ff92c9ed01af8a2f5d267cfc82c")
                || page.contains("high-hash"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "--offline nofile | no such file: 'nofile'",
                "--offline shipped | contains 4313 blocks: select one by --height N, --su-id ID or --index I",
                "--offline shipped --height 5000 | no block is known to have height 5000, the highest one is 4312",
                "--offline shipped --height -1 | --height -1: ",
                "--offline shipped --index 4313 | no block at index 4313, the last index is 4312",
                "--offline shipped --height 170 --index 3 | the block has height 3, not 170",
                "--offline shipped --height 170 --tx 2 | there is no transaction 2: the block has 0 to 1",
                "--offline shipped --height 170 --output 2 | there is no output 2: transaction 1 has 0 to 1",
                "--offline shipped --height 170 --to 1Q2T | its checksum is wrong, check for missing characters",
                "--offline shipped --height 170 --to mfWxJ45yp2SFn7UciZyNpvDKrzbhyfKrY8 | it is an address of test3",
                "--offline shipped --height 2 --network regtest --index 3 | the block has height 3, not 2",
                "--offline shipped --height 2 --network mainnet | 'main' or 'test3' or 'test4' or 'signet' or"
                        + " 'regtest'",
                "--offline shipped --height 2 --no-tamper --mine | --no-tamper excludes",
                "--offline shipped --height 2 --submit | --submit requires a peer",
            })
    void rejectsInvalidOptions(String options, String because) {
        Shell.Said said = live(options);

        assertEquals(ExitCode.USAGE, said.exitCode(), said.out());
        assertTrue(said.complaints().contains(because), said.err());
        assertEquals("", said.out());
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
        byte[] bytes = MainNetwork.blocks().get(170).toBytes().toByteArray();
        Files.write(directory.resolve("half.bin"), Arrays.copyOf(bytes, 300));

        Shell.Said said = live("--offline half.bin");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals(
                "dsim: half.bin: a count of 72 at byte 256, but only 43 bytes are left; a block file of a current node"
                        + " can be read only with the file xor.dat beside it\n",
                said.complaints());
    }

    /** Bitcoin Core 28 and later combine each byte of their block files with a key of 8 bytes. */
    @Test
    void readsObfuscatedBlockFiles() throws IOException {
        byte[] key = {1, -2, 3, -4, 5, -6, 7, -8};
        byte[] file = BlockFile.bytes(BitcoinNetwork.MAIN, MainNetwork.blocks());
        for (int i = 0; i < file.length; i++) {
            file[i] ^= key[i % key.length];
        }
        Files.write(directory.resolve("blk00000.dat"), file);

        Shell.Said without = live("--offline blk00000.dat --height 170");
        Files.write(directory.resolve("xor.dat"), key);
        JsonNode report = json("--offline blk00000.dat --height 170");

        assertEquals(ExitCode.USAGE, without.exitCode());
        assertTrue(without.complaints().contains("only with the file xor.dat beside it"), without.err());
        assertEquals(
                "00000000d1145790a8694403d4063f323d499e655c83426834d4ce2f8dd4a2ee",
                report.get("block").get("hash").asString());
    }

    @Test
    void writesTheTamperedBlock() {
        JsonNode report = json("--offline shipped --height 170 --write-block tampered.hex");

        Shell.Said said = live("--offline tampered.hex --height 170 --no-tamper --json");

        assertEquals(ExitCode.FAILED, said.exitCode());
        assertEquals(
                report.get("tampering").get("new-hash"),
                JSON.readTree(said.out()).get("block").get("hash"));
    }

    @Test
    void selectsTheBlockOfAStudentIdInAFile() {
        assertEquals(
                170, json("--offline shipped --su-id 1230170").get("height").asInt());
    }

    @Test
    void reportsAnUnchangedPayee() {
        String out = words(
                live("--offline shipped --height 496 --to 1Q2TWHE3GMdB6BZKafqwxXtWAWgFt5Jvm3 --output 0" + " --tx 1"));
        String same = words(live("--offline shipped --height 170 --to"
                + " 4104ae1a62fe09c5f51b13905f07f06b99a2f7159b2225f374cd378d71302fa28414e7aab37397f554a7df5f142c21c1b7"
                + "303b8a0626f1baded5c72a704f7e6cd84cac"));

        assertTrue(out.contains("nodes reject the tampered block"), out);
        assertTrue(same.contains("the block is unchanged: the output already has this payee"), same);
    }

    @Test
    void printsTheChangeAndItsConsequencesFirst() {
        String out = live("--offline shipped --height 170").out();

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
