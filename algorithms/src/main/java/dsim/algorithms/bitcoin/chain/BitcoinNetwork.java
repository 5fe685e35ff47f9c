package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/// The Bitcoin networks. Source: the chain parameters of Bitcoin Core.
@SuppressWarnings("ImmutableEnumChecker") // its fields are records of immutable values
public enum BitcoinNetwork {
    MAIN(
            0xf9beb4d9,
            8333,
            new AddressPrefixes(0x00, 0x05, "bc"),
            0x1d00ffff,
            new RuleHeights(227_931, 363_725, 388_381, 419_328, 481_824),
            Origin.oldCoinbase(),
            1_231_006_505,
            2_083_236_893),

    TEST3(
            0x0b110907,
            18333,
            new AddressPrefixes(0x6f, 0xc4, "tb"),
            0x1d00ffff,
            new RuleHeights(21_111, 330_776, 581_885, 770_112, 834_624),
            Origin.oldCoinbase(),
            1_296_688_602,
            414_098_458),

    /// The fourth test network (BIP 94).
    TEST4(
            0x1c163f28,
            48333,
            new AddressPrefixes(0x6f, 0xc4, "tb"),
            0x1d00ffff,
            new RuleHeights(1, 1, 1, 1, 1),
            Origin.coinbase(
                    "03/May/2024 000000000000000000001ebd58c244970b3aa9d783bb001011fbe8ea8e98e00e", "00".repeat(33)),
            1_714_777_860,
            393_743_547),

    /// The public test network whose blocks are signed (BIP 325).
    SIGNET(
            0x0a03cf40,
            38333,
            new AddressPrefixes(0x6f, 0xc4, "tb"),
            0x1e0377ae,
            new RuleHeights(1, 1, 1, 1, 1),
            Origin.oldCoinbase(),
            1_598_918_400,
            52_613_770),

    /// Private chains for tests: a block takes two hashes on average.
    REGTEST(
            0xfabfb5da,
            18444,
            new AddressPrefixes(0x6f, 0xc4, "bcrt"),
            0x207fffff,
            new RuleHeights(1, 1, 1, 1, 0),
            Origin.oldCoinbase(),
            1_296_688_602,
            2);

    /// The prefixes that distinguish the addresses of networks.
    ///
    /// @param keyHash the first byte of addresses that are key hashes
    /// @param scriptHash the first byte of addresses that are script hashes
    /// @param segwit the human-readable part of witness addresses
    public record AddressPrefixes(int keyHash, int scriptHash, String segwit) {}

    /// The coinbase transactions of the genesis blocks.
    private static final class Origin {

        private static final int MARK_LENGTH = 4;

        static Transaction oldCoinbase() {
            return coinbase(
                    "The Times 03/Jan/2009 Chancellor on brink of second bailout for banks",
                    "04678afdb0fe5548271967f1a67130b7105cd6a828e03909a67962e0ea1f61deb6"
                            + "49f6bc3f4cef38c4f35504e51ec112de5c384df7ba0b8d578a4c702b6bf11d5f");
        }

        static Transaction coinbase(String text, String key) {
            byte[] words = text.getBytes(StandardCharsets.US_ASCII);
            ChainWriter says = new ChainWriter()
                    .putByte(MARK_LENGTH)
                    .putInt(Target.DIFFICULTY_1.bits())
                    .putByte(1)
                    .putByte(4);
            if (words.length > 75) {
                says.putByte(0x4c);
            }
            says.putCountedBytes(ByteString.of(words));
            ByteString pays = new ChainWriter()
                    .putCountedBytes(ByteString.ofHex(key))
                    .putByte(0xac)
                    .toByteString();
            return new Transaction(
                    1,
                    ImmutableList.of(
                            new TxIn(OutPoint.NONE, new Script(says.toByteString()), TxIn.FINAL, ImmutableList.of())),
                    ImmutableList.of(new TxOut(50 * Amount.COIN, new Script(pays))),
                    0);
        }
    }

    private final int magic;
    private final int port;
    private final AddressPrefixes addresses;
    private final Target easiest;
    private final RuleHeights rules;
    private final Block genesis;

    BitcoinNetwork(
            int magic,
            int port,
            AddressPrefixes addresses,
            int easiest,
            RuleHeights rules,
            Transaction coinbase,
            long time,
            long nonce) {
        this.magic = magic;
        this.port = port;
        this.addresses = addresses;
        this.easiest = new Target(easiest);
        this.rules = rules;
        this.genesis = new Block(
                new BlockHeader(1, Hash256.ZERO, coinbase.txid(), time, this.easiest, nonce),
                ImmutableList.of(coinbase));
    }

    public static Optional<BitcoinNetwork> ofMagic(int magic) {
        return Arrays.stream(values()).filter(network -> network.magic == magic).findFirst();
    }

    /// The first four bytes of each message, in big-endian order.
    public int magic() {
        return magic;
    }

    public int port() {
        return port;
    }

    public AddressPrefixes addresses() {
        return addresses;
    }

    /// The easiest target that a block may have.
    public Target easiest() {
        return easiest;
    }

    /// Whether all blocks have a target that any computer can meet.
    public boolean hasTrivialWork() {
        return this == REGTEST;
    }

    /// Heights at which consensus rules became active.
    public RuleHeights rules() {
        return rules;
    }

    /// The first block.
    public Block genesis() {
        return genesis;
    }

    /// The number of new satoshi that a block may create.
    ///
    /// @param height not negative
    public long subsidy(int height) {
        int halvings = height / (hasTrivialWork() ? 150 : 210_000);
        return halvings < Long.SIZE ? (50 * Amount.COIN) >> halvings : 0;
    }

    /// The name on the command line.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
