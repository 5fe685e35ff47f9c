package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableList;
import dsim.codec.MalformedMessageException;

/// A transaction: spends outputs of earlier transactions and creates new ones. The first one of a block, the coinbase,
/// creates new coins.
///
/// @param version 1 or 2; received transactions may have any
/// @param lockTime 32 bits: the first height that may contain the transaction, or from 500,000,000 on a time
public record Transaction(int version, ImmutableList<TxIn> inputs, ImmutableList<TxOut> outputs, long lockTime) {

    /// Minimal size in bytes.
    public static final int SIZE_MIN = 2 * Integer.BYTES + 2;

    private static final int WITNESS_FLAG = 1;

    public static Transaction read(ChainReader in) throws MalformedMessageException {
        int from = in.position();
        int version = in.takeInt();
        ImmutableList<TxIn> inputs = in.takeList(TxIn.SIZE_MIN, TxIn::read);
        int flag = 0;
        if (inputs.isEmpty()) { // no inputs are written as those of a transaction with witness begin
            flag = in.takeByte();
            if (flag > WITNESS_FLAG) {
                throw new MalformedMessageException(
                        "the transaction at byte " + from + " has the unknown flag " + flag);
            }
        }
        boolean hasWitness = flag == WITNESS_FLAG;
        if (hasWitness) {
            inputs = in.takeList(TxIn.SIZE_MIN, TxIn::read);
        }
        ImmutableList<TxOut> outputs =
                inputs.isEmpty() && !hasWitness ? ImmutableList.of() : in.takeList(TxOut.SIZE_MIN, TxOut::read);
        if (hasWitness) {
            inputs = withWitness(inputs, in);
            if (inputs.stream().allMatch(input -> input.witness().isEmpty())) {
                throw new MalformedMessageException(
                        "the transaction at byte " + from + " has a witness flag, but no witness");
            }
        }
        return new Transaction(version, inputs, outputs, in.takeUnsignedInt());
    }

    /// Writes the transaction, with its witness if it has one.
    public void write(ChainWriter out) {
        boolean hasWitness = hasWitness();
        out.putInt(version);
        if (hasWitness) {
            out.putByte(0).putByte(WITNESS_FLAG);
        }
        out.putList(inputs, TxIn::write).putList(outputs, TxOut::write);
        if (hasWitness) {
            inputs.forEach(input -> input.writeWitness(out));
        }
        out.putInt(lockTime);
    }

    private byte[] encoded() {
        ChainWriter out = new ChainWriter();
        write(out);
        return out.toByteArray();
    }

    /// The transaction id: the hash without the witness.
    public Hash256 txid() {
        return withoutWitness().wtxid();
    }

    /// The hash with the witness.
    public Hash256 wtxid() {
        return Hash256.ofContent(encoded());
    }

    /// Size in bytes, with the witness.
    public int size() {
        return encoded().length;
    }

    private static ImmutableList<TxIn> withWitness(ImmutableList<TxIn> inputs, ChainReader in)
            throws MalformedMessageException {
        ImmutableList.Builder<TxIn> all = ImmutableList.builderWithExpectedSize(inputs.size());
        for (TxIn input : inputs) {
            all.add(input.withWitness(TxIn.readWitness(in)));
        }
        return all.build();
    }

    public boolean hasWitness() {
        for (TxIn input : inputs) {
            if (!input.witness().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /// Whether it creates new coins: its only input spends no output.
    public boolean isCoinbase() {
        return inputs.size() == 1 && inputs.getFirst().spends().equals(OutPoint.NONE);
    }

    /// The transaction without its witness; the id stays the same.
    public Transaction withoutWitness() {
        return hasWitness()
                ? withInputs(inputs.stream()
                        .map(input -> input.withWitness(ImmutableList.of()))
                        .collect(ImmutableList.toImmutableList()))
                : this;
    }

    public Transaction withInputs(ImmutableList<TxIn> others) {
        return new Transaction(version, others, outputs, lockTime);
    }

    public Transaction withOutputs(ImmutableList<TxOut> others) {
        return new Transaction(version, inputs, others, lockTime);
    }
}
