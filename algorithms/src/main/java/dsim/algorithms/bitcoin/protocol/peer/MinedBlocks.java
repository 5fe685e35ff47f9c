package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.CoinbaseScript;
import dsim.algorithms.bitcoin.tamper.Redirection;
import dsim.algorithms.bitcoin.tamper.Tampering;
import java.util.OptionalInt;

/// Mines a long regtest chain for the lab. The same input always gives the same blocks.
///
/// On regtest, every second hash meets the target, so half of all tampered blocks would keep a valid proof of work.
/// Each block therefore gets a nonce with which the default tampering misses the target, as it would on the main
/// network.
///
/// So the blocks 1 to 351 have other hashes than in the short chain, but the same transactions.
final class MinedBlocks {

    private MinedBlocks() {}

    /// Mines the blocks of a chain again, and adds blocks up to a height. The added blocks contain only a coinbase.
    static ImmutableList<Block> extend(ImmutableList<Block> chain, int heightMax) {
        Script payee =
                chain.getLast().transactions().getFirst().outputs().getFirst().script();
        Block last = chain.getFirst();
        ImmutableList.Builder<Block> blocks = ImmutableList.<Block>builder().add(last);
        for (int height = 1; height <= heightMax; height++) {
            Block draft = height < chain.size() ? chain.get(height) : after(last.header(), coinbase(height, payee));
            last = mined(draft, last.hash());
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

    /// A block without a proof of work. The merkle root of a single transaction is its id.
    private static Block after(BlockHeader previous, Transaction coinbase) {
        BlockHeader header = new BlockHeader(
                previous.version(), previous.hash(), coinbase.txid(), previous.time() + 1, previous.target(), 0);
        return new Block(header, ImmutableList.of(coinbase));
    }

    private static Block mined(Block draft, Hash256 previous) {
        Redirection change = Redirection.of(draft, OptionalInt.empty(), 0, Redirection.UNSPENDABLE);
        Hash256 tamperedRoot =
                Tampering.of(draft, change).last().block().header().merkleRoot();
        BlockHeader old = draft.header();
        BlockHeader header = new BlockHeader(old.version(), previous, old.merkleRoot(), old.time(), old.target(), 0);
        while (!header.hasProofOfWork() || header.withMerkleRoot(tamperedRoot).hasProofOfWork()) {
            header = header.withNonce(header.nonce() + 1);
        }
        return draft.withHeader(header);
    }
}
