package dsim.algorithms.bitcoin.live;

import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.KnownBlocks;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/// The evidence for the height of a block in the headers of one peer. Links and proof of work alone prove little: the
/// first 32,256 blocks of the main network have the lowest difficulty, at which one computer can mine another chain.
///
/// A height is proven if the headers link the block to a known block at the same or a later height. It is also proven
/// if the headers contain as much proof of work as the main network had at height 824,000.
final class HeightEvidence {

    private final BitcoinNetwork network;
    private final int wanted;
    private Hash256 tip;
    private int height;
    private BigInteger work = BigInteger.ZERO;
    private Optional<Hash256> wantedHash = Optional.empty();
    private int knownHeight;

    /// Begins at the genesis block, for the block at the wanted height.
    HeightEvidence(BitcoinNetwork network, int wanted) {
        this.network = network;
        this.wanted = wanted;
        this.tip = Hash256.ZERO;
        this.height = -1;
        add(List.of(network.genesis().header()));
    }

    /// Follows the headers that continue the chain, also those above the wanted height.
    void add(List<BlockHeader> headers) {
        for (BlockHeader header : headers) {
            if (header.previous().equals(tip) && header.hasProofOfWork()) {
                tip = header.hash();
                height++;
                work = work.add(header.target().work());
                wantedHash = height == wanted ? Optional.of(tip) : wantedHash;
                knownHeight = tip.equals(KnownBlocks.HASHES.get(height)) ? height : knownHeight;
            }
        }
    }

    /// The sentence for the report.
    String of(Fetched block) {
        String links = block.height() + " headers with proof of work link it to the genesis block";
        boolean isOnChain = wantedHash.equals(Optional.of(block.block().hash()));
        if (!block.isLinked()) {
            return "not proven: the peer sent no headers";
        } else if (network != BitcoinNetwork.MAIN) {
            return "checked: " + links + " of " + network;
        } else if (isOnChain && knownHeight >= wanted) {
            return "proven: " + links + ", and the headers reach the known block " + knownHeight;
        } else if (isOnChain && work.compareTo(KnownBlocks.MINIMUM_WORK) >= 0) {
            return "proven: " + links + ", and the headers have the minimum chain work of the main network";
        }
        return "checked: " + links + ". They reach neither a later known block nor the minimum chain work, so"
                + " the peer could have mined this chain";
    }
}
