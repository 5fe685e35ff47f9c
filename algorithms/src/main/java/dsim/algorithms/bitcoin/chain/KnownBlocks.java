package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableMap;
import java.math.BigInteger;

/// The blocks of the main network that are known without asking a peer. A hash fixes its block and, through their
/// links, all earlier ones.
public final class KnownBlocks {

    /// Hashes by ascending height: the end of the blocks that the scenarios of earlier releases use, the ends of the
    /// first four `headers` messages, the end of the blocks that dsim serves, and the last height that a student id
    /// selects.
    public static final ImmutableMap<Integer, Hash256> HASHES = ImmutableMap.of(
            300, Hash256.of("0000000062b69e4a2c3312a5782d7798b0711e9ebac065cd5d19f946439f8609"),
            2000, Hash256.of("00000000dfd5d65c9d8561b4b8f60a63018fe3933ecb131fb37f905f87da951a"),
            4000, Hash256.of("00000000922e2aa9e84a474350a3555f49f06061fd49df50a9352f156692a842"),
            4312, Hash256.of("00000000a9da635727dce622d78361b153ce3334e6a60d4377fad529abfc7863"),
            6000, Hash256.of("00000000dbbb79792303bdd1c6c4d7ab9c21bba0667213c2eca955e11230c5a5"),
            8000, Hash256.of("0000000094fbacdffec05aea9847000522a258c269ae37a74a818afb96fc27d9"),
            9999, Hash256.of("00000000fbc97cc6c599ce9c24dd4a2243e2bfd518eda56e1d5e47d29e29c3a7"));

    /// The expected number of hashes for the chain up to height 824,000. Source: Bitcoin Core, `nMinimumChainWork`.
    public static final BigInteger MINIMUM_WORK = new BigInteger("63c4ebd298db40af57541800", 16);

    private KnownBlocks() {}
}
