package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.codec.MalformedMessageException;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A block.
///
/// @param transactions the coinbase first; received blocks may have none
public record Block(BlockHeader header, ImmutableList<Transaction> transactions) {

    public static Block read(ChainReader in) throws MalformedMessageException {
        return new Block(BlockHeader.read(in), in.takeList(Transaction.SIZE_MIN, Transaction::read));
    }

    /// Writes the block with its witnesses.
    public void write(ChainWriter out) {
        header.write(out);
        out.putList(transactions, Transaction::write);
    }

    /// The encoded block with its witnesses.
    public ByteString toBytes() {
        ChainWriter out = new ChainWriter();
        write(out);
        return out.toByteString();
    }

    /// The hash of the header, which identifies the block.
    public Hash256 hash() {
        return header.hash();
    }

    /// The first transaction, if it creates new coins.
    public Optional<Transaction> coinbase() {
        return transactions.stream().limit(1).filter(Transaction::isCoinbase).findFirst();
    }

    public ImmutableList<Hash256> txids() {
        return transactions.stream().map(Transaction::txid).collect(ImmutableList.toImmutableList());
    }

    /// The tree of the transaction ids. Its root belongs in the header.
    public MerkleTree merkleTree() {
        return MerkleTree.of(txids());
    }

    /// The tree of the transaction hashes with witnesses; the coinbase counts as zero (BIP 141).
    public MerkleTree witnessTree() {
        ImmutableList.Builder<Hash256> leaves = ImmutableList.builderWithExpectedSize(transactions.size());
        for (int i = 0; i < transactions.size(); i++) {
            leaves.add(i == 0 ? Hash256.ZERO : transactions.get(i).wtxid());
        }
        return MerkleTree.of(leaves.build());
    }

    public boolean hasWitness() {
        return transactions.stream().anyMatch(Transaction::hasWitness);
    }

    /// The size in bytes, with witnesses.
    public int size() {
        return toBytes().size();
    }

    /// The weight: 4 per byte, 1 per byte of a witness (BIP 141).
    public int weight() {
        return 3 * withoutWitness().size() + size();
    }

    /// The block without witnesses, as sent to nodes that do not support them.
    public Block withoutWitness() {
        return new Block(
                header,
                transactions.stream().map(Transaction::withoutWitness).collect(ImmutableList.toImmutableList()));
    }

    public Block withHeader(BlockHeader other) {
        return new Block(other, transactions);
    }

    /// A copy of this block with one changed transaction, and with the same header.
    ///
    /// @throws IndexOutOfBoundsException if there is no such transaction
    public Block withTransaction(int index, UnaryOperator<Transaction> change) {
        ImmutableList.Builder<Transaction> all = ImmutableList.builderWithExpectedSize(transactions.size());
        all.addAll(transactions.subList(0, index));
        all.add(change.apply(transactions.get(index)));
        all.addAll(transactions.subList(index + 1, transactions.size()));
        return new Block(header, all.build());
    }
}
