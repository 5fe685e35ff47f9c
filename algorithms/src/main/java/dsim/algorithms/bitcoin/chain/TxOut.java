package dsim.algorithms.bitcoin.chain;

import dsim.codec.MalformedMessageException;

/// An output of a transaction.
///
/// @param value in satoshi; received outputs may have any 64 bits, see [Amount#isInRange]
/// @param script the condition for spending it
public record TxOut(long value, Script script) {

    static final int SIZE_MIN = Long.BYTES + 1;

    static TxOut read(ChainReader in) throws MalformedMessageException {
        return new TxOut(in.takeLong(), new Script(in.takeCountedBytes()));
    }

    public void write(ChainWriter out) {
        out.putLong(value).putCountedBytes(script.bytes());
    }

    public TxOut withScript(Script other) {
        return new TxOut(value, other);
    }
}
