package dsim.algorithms.bitcoin.protocol;

import dsim.algorithms.bitcoin.chain.Hash256;

/// A block or transaction that a node announces or requests.
///
/// @param type [#TX], [#BLOCK] or another type
public record InventoryItem(int type, Hash256 hash) {

    public static final int TX = 1;

    public static final int BLOCK = 2;

    /// Requests a block in compact form (BIP 152). The answer may be the whole block with witnesses.
    public static final int COMPACT_BLOCK = 4;

    /// Requests a block with its witnesses.
    public static final int WITNESS_BLOCK = 0x4000_0002;

    public static InventoryItem block(Hash256 hash) {
        return new InventoryItem(BLOCK, hash);
    }

    public boolean isBlock() {
        return type == BLOCK || hasWitness();
    }

    /// Whether it requests a block with its witnesses.
    public boolean hasWitness() {
        return type == WITNESS_BLOCK || type == COMPACT_BLOCK;
    }

    @Override
    public String toString() {
        String name = switch (type) {
            case TX -> "transaction ";
            case BLOCK -> "block ";
            case WITNESS_BLOCK -> "block with witnesses ";
            case COMPACT_BLOCK -> "compact block ";
            default -> "type 0x" + Integer.toHexString(type) + " ";
        };
        return name + hash;
    }
}
