package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableMap;
import java.math.BigInteger;

/** The blocks of the main network that are known without asking a peer. A hash fixes its block and, through their links, all earlier ones. */
public final class KnownBlocks {

    /**
     * Hashes by ascending height: the end of the blocks that the scenarios of earlier releases use, the ends of the first two
     * {@code headers} messages, and the end of the blocks that dsim serves.
     */
    public static final ImmutableMap<Integer, Hash256> HASHES = ImmutableMap.of(
            300, Hash256.of("0000000062b69e4a2c3312a5782d7798b0711e9ebac065cd5d19f946439f8609"),
            2000, Hash256.of("00000000dfd5d65c9d8561b4b8f60a63018fe3933ecb131fb37f905f87da951a"),
            4000, Hash256.of("00000000922e2aa9e84a474350a3555f49f06061fd49df50a9352f156692a842"),
            4312, Hash256.of("00000000a9da635727dce622d78361b153ce3334e6a60d4377fad529abfc7863"));

    /** The expected number of hashes for the chain up to height 824,000. Source: Bitcoin Core, {@code nMinimumChainWork}. */
    public static final BigInteger MINIMUM_WORK = new BigInteger("63c4ebd298db40af57541800", 16);

    private KnownBlocks() {}
}
