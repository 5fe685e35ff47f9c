package dsim.algorithms.bitcoin.chain;

import dsim.codec.MalformedMessageException;

/// Identifies an output.
///
/// @param txid of the transaction
/// @param index of the output, 32 bits
public record OutPoint(Hash256 txid, long index) {

    static final int SIZE = Hash256.SIZE + Integer.BYTES;

    /// No output: what a coinbase spends.
    public static final OutPoint NONE = new OutPoint(Hash256.ZERO, 0xffff_ffffL);

    static OutPoint read(ChainReader in) throws MalformedMessageException {
        return new OutPoint(in.takeHash(), in.takeUnsignedInt());
    }

    public void write(ChainWriter out) {
        out.putHash(txid).putInt(index);
    }

    /// Transaction id and index, such as `f4184fc5…:0`.
    @Override
    public String toString() {
        return txid + ":" + index;
    }
}
