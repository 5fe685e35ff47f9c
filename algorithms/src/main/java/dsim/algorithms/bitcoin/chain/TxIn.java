package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.codec.MalformedMessageException;

/// An input of a transaction.
///
/// @param spends the spent output; [OutPoint#NONE] in a coinbase
/// @param script satisfies the script of that output; any bytes in a coinbase
/// @param sequence 32 bits: enables lock times
/// @param witness further data for the script, which the transaction id does not cover
public record TxIn(OutPoint spends, Script script, long sequence, ImmutableList<ByteString> witness) {

    /// The sequence that disables lock times.
    public static final long FINAL = 0xffff_ffffL;

    static final int SIZE_MIN = OutPoint.SIZE + 1 + Integer.BYTES;

    static TxIn read(ChainReader in) throws MalformedMessageException {
        return new TxIn(OutPoint.read(in), new Script(in.takeCountedBytes()), in.takeUnsignedInt(), ImmutableList.of());
    }

    /// Writes the input without its witness.
    void write(ChainWriter out) {
        spends.write(out);
        out.putCountedBytes(script.bytes()).putInt(sequence);
    }

    static ImmutableList<ByteString> readWitness(ChainReader in) throws MalformedMessageException {
        return in.takeList(1, ChainReader::takeCountedBytes);
    }

    void writeWitness(ChainWriter out) {
        out.putList(witness, (item, to) -> to.putCountedBytes(item));
    }

    public TxIn withWitness(ImmutableList<ByteString> other) {
        return new TxIn(spends, script, sequence, other);
    }
}
