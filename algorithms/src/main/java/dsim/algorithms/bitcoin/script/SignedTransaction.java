package dsim.algorithms.bitcoin.script;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.crypto.Digests;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Computes the hashes that the signatures of a transaction cover. Immutable. Parts that all inputs share are computed
/// once.
final class SignedTransaction {

    static final int ALL = 1;
    static final int NONE = 2;
    static final int SINGLE = 3;
    static final int KIND = 0x1f;
    static final int ANYONE_CAN_PAY = 0x80;

    /// The signed hash if the input has no output of the same index.
    private static final Hash256 ONE = Hash256.of("0".repeat(63) + "1");

    private static final TxOut NOTHING = new TxOut(-1, Script.EMPTY);

    private final Transaction transaction;
    private final ImmutableList<TxOut> spent;
    private final Hash256 allSpent;
    private final Hash256 allSequences;
    private final Hash256 allOutputs;

    /// A transaction.
    ///
    /// @param spent the outputs that it spends, in the order of its inputs; empty if not all are known
    SignedTransaction(Transaction transaction, ImmutableList<TxOut> spent) {
        this.transaction = transaction;
        this.spent = spent;
        boolean hasWitness = transaction.hasWitness();
        this.allSpent = hasWitness
                ? hash(transaction.inputs(), (input, out) -> input.spends().write(out))
                : Hash256.ZERO;
        this.allSequences =
                hasWitness ? hash(transaction.inputs(), (input, out) -> out.putInt(input.sequence())) : Hash256.ZERO;
        this.allOutputs = hasWitness ? hash(transaction.outputs(), TxOut::write) : Hash256.ZERO;
    }

    private static <T> Hash256 hash(Iterable<T> parts, BiConsumer<T, ChainWriter> write) {
        return Hash256.ofContent(encoded(parts, write).toByteArray());
    }

    private static <T> ByteString sha256(Iterable<T> parts, BiConsumer<T, ChainWriter> write) {
        return Digests.sha256(encoded(parts, write));
    }

    private static <T> ByteString encoded(Iterable<T> parts, BiConsumer<T, ChainWriter> write) {
        ChainWriter out = new ChainWriter();
        parts.forEach(part -> write.accept(part, out));
        return out.toByteString();
    }

    Transaction transaction() {
        return transaction;
    }

    boolean hasSpentOutputs() {
        return !spent.isEmpty();
    }

    /// The hash for a signature without a witness.
    ///
    /// @param input index of the signed input
    /// @param script the executed script after its last separator
    /// @param type determines the covered parts: the last byte of the signature, or 32 bits
    Hash256 signatureHash(int input, ByteString script, int type) {
        int kind = type & KIND;
        boolean isAlone = (type & ANYONE_CAN_PAY) != 0;
        if (kind == SINGLE && input >= transaction.outputs().size()) {
            return ONE;
        }
        ChainWriter out = new ChainWriter().putInt(transaction.version());
        ByteString code = withoutSeparators(script);
        out.putCompactSize(isAlone ? 1 : transaction.inputs().size());
        for (int i = isAlone ? input : 0;
                i <= (isAlone ? input : transaction.inputs().size() - 1);
                i++) {
            TxIn each = transaction.inputs().get(i);
            each.spends().write(out);
            out.putCountedBytes(i == input ? code : ByteString.empty());
            out.putInt(i != input && (kind == SINGLE || kind == NONE) ? 0 : each.sequence());
        }
        int outputs = switch (kind) {
            case NONE -> 0;
            case SINGLE -> input + 1;
            default -> transaction.outputs().size();
        };
        out.putCompactSize(outputs);
        for (int i = 0; i < outputs; i++) {
            (kind == SINGLE && i != input ? NOTHING : transaction.outputs().get(i)).write(out);
        }
        out.putInt(transaction.lockTime()).putInt(type);
        return Hash256.ofContent(out.toByteArray());
    }

    /// The hash for a signature in a witness of version 0 (BIP 143).
    Hash256 witnessSignatureHash(int input, ByteString script, long value, int type) {
        int kind = type & KIND;
        boolean isAlone = (type & ANYONE_CAN_PAY) != 0;
        boolean isAll = kind != SINGLE && kind != NONE;
        TxIn own = transaction.inputs().get(input);
        ChainWriter out = new ChainWriter()
                .putInt(transaction.version())
                .putHash(isAlone ? Hash256.ZERO : allSpent)
                .putHash(isAlone || !isAll ? Hash256.ZERO : allSequences);
        own.spends().write(out);
        out.putCountedBytes(script).putLong(value).putInt(own.sequence());
        if (isAll) {
            out.putHash(allOutputs);
        } else if (kind == SINGLE && input < transaction.outputs().size()) {
            out.putHash(hash(transaction.outputs().subList(input, input + 1), TxOut::write));
        } else {
            out.putHash(Hash256.ZERO);
        }
        out.putInt(transaction.lockTime()).putInt(type);
        return Hash256.ofContent(out.toByteArray());
    }

    /// The hash for a key path signature (BIP 341). Empty if the signature covers the output of the input's index, and
    /// there is none.
    ///
    /// @param coin the spent output
    Optional<ByteString> taprootSignatureHash(int input, TxOut coin, TaprootWitness witness) {
        int type = witness.type();
        int kind = type & ~ANYONE_CAN_PAY;
        if (kind == SINGLE && input >= transaction.outputs().size()) {
            return Optional.empty();
        }
        TxIn own = transaction.inputs().get(input);
        ChainWriter out = new ChainWriter()
                .putByte(0)
                .putByte(type)
                .putInt(transaction.version())
                .putInt(transaction.lockTime());
        if (!witness.coversOwnInputOnly()) {
            out.putBytes(sha256(
                            transaction.inputs(), (each, to) -> each.spends().write(to)))
                    .putBytes(sha256(spent, (each, to) -> to.putLong(each.value())))
                    .putBytes(sha256(
                            spent,
                            (each, to) -> to.putCountedBytes(each.script().bytes())))
                    .putBytes(sha256(transaction.inputs(), (each, to) -> to.putInt(each.sequence())));
        }
        if (kind <= ALL) {
            out.putBytes(sha256(transaction.outputs(), TxOut::write));
        }
        out.putByte(witness.annex().isPresent() ? 1 : 0);
        if (witness.coversOwnInputOnly()) {
            own.spends().write(out);
            coin.write(out);
            out.putInt(own.sequence());
        } else {
            out.putInt(input);
        }
        witness.annex()
                .ifPresent(
                        annex -> out.putBytes(sha256(ImmutableList.of(annex), (each, to) -> to.putCountedBytes(each))));
        if (kind == SINGLE) {
            out.putBytes(sha256(transaction.outputs().subList(input, input + 1), TxOut::write));
        }
        return Optional.of(Digests.tagged("TapSighash", out.toByteString()));
    }

    private static ByteString withoutSeparators(ByteString script) {
        byte[] bytes = script.toByteArray();
        Instructions instructions = new Instructions(bytes);
        ChainWriter out = new ChainWriter();
        int from = 0;
        while (instructions.next()) {
            if (instructions.op() == Op.CODESEPARATOR) {
                out.putBytes(ByteString.of(bytes, from, instructions.position() - 1 - from));
                from = instructions.position();
            }
        }
        return from == 0
                ? script
                : out.putBytes(ByteString.of(bytes, from, bytes.length - from)).toByteString();
    }
}
