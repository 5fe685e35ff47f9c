package dsim.algorithms.bitcoin.validation;

import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Target;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The known facts about the position of a block in its chain.
///
/// @param height of the block, if known
/// @param previous the previous header, if known
/// @param medianTime the [median time][dsim.algorithms.bitcoin.chain.MedianTime] of the previous blocks, if known
/// @param coins known outputs of earlier blocks
public record ChainContext(
        BitcoinNetwork network,
        OptionalInt height,
        Optional<BlockHeader> previous,
        OptionalLong medianTime,
        Coins coins) {

    /// Up to this height, all blocks of the main network have the target of difficulty 1.
    private static final int FIRST_TARGET_UNTIL = 32_255;

    private static final int TARGET_FOR = 2016;

    public ChainContext withCoins(Coins others) {
        return new ChainContext(network, height, previous, medianTime, others);
    }

    /// The required target, if it can be derived from known blocks.
    Optional<Target> expectedTarget() {
        if (network.hasTrivialWork()) {
            return Optional.of(network.easiest());
        } else if (network == BitcoinNetwork.MAIN && height.isPresent() && height.getAsInt() <= FIRST_TARGET_UNTIL) {
            return Optional.of(network.easiest());
        }
        boolean isSteady = network == BitcoinNetwork.MAIN || network == BitcoinNetwork.SIGNET;
        return isSteady && height.isPresent() && height.getAsInt() % TARGET_FOR != 0
                ? previous.map(BlockHeader::target)
                : Optional.empty();
    }

    /// Whether the block has at least a height; false if its height is unknown.
    boolean isFrom(int from) {
        return height.isPresent() && height.getAsInt() >= from;
    }
}
