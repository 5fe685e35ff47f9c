package dsim.algorithms.bitcoin.peer;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.CoinbaseScript;

/** Extends a regtest chain by valid blocks that contain only a coinbase. The same chain always gets the same blocks. */
final class MinedBlocks {

    private MinedBlocks() {}

    /** The chain with further blocks up to a height. They pay the miner of its last block. */
    static ImmutableList<Block> extend(ImmutableList<Block> chain, int heightMax) {
        ImmutableList.Builder<Block> blocks = ImmutableList.<Block>builder().addAll(chain);
        Block last = chain.get(chain.size() - 1);
        Script payee = last.transactions().get(0).outputs().get(0).script();
        for (int height = chain.size(); height <= heightMax; height++) {
            last = after(last.header(), coinbase(height, payee));
            blocks.add(last);
        }
        return blocks.build();
    }

    private static Transaction coinbase(int height, Script payee) {
        Script script = new Script(CoinbaseScript.startFor(height));
        return new Transaction(
                1,
                ImmutableList.of(new TxIn(OutPoint.NONE, script, TxIn.FINAL, ImmutableList.of())),
                ImmutableList.of(new TxOut(BitcoinNetwork.REGTEST.subsidy(height), payee)),
                0);
    }

    /** On regtest, every second nonce is a proof of work. The merkle root of a single transaction is its id. */
    private static Block after(BlockHeader previous, Transaction coinbase) {
        BlockHeader header = new BlockHeader(
                previous.version(), previous.hash(), coinbase.txid(), previous.time() + 1, previous.target(), 0);
        while (!header.hasProofOfWork()) {
            header = header.withNonce(header.nonce() + 1);
        }
        return new Block(header, ImmutableList.of(coinbase));
    }
}
