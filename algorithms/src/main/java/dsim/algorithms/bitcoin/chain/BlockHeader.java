package dsim.algorithms.bitcoin.chain;

import dsim.codec.MalformedMessageException;

/// The header of a block. Its 80 bytes are hashed for the proof of work.
///
/// @param version version of the rules, or signalling bits
/// @param previous the hash of the previous block
/// @param merkleRoot of the transaction ids
/// @param time seconds since 1970, 32 bits
/// @param target upper limit for the hash
/// @param nonce the number that miners vary, 32 bits
public record BlockHeader(int version, Hash256 previous, Hash256 merkleRoot, long time, Target target, long nonce) {

    public static final int SIZE = 80;

    public static BlockHeader read(ChainReader in) throws MalformedMessageException {
        return new BlockHeader(
                in.takeInt(),
                in.takeHash(),
                in.takeHash(),
                in.takeUnsignedInt(),
                new Target(in.takeInt()),
                in.takeUnsignedInt());
    }

    public void write(ChainWriter out) {
        out.putInt(version)
                .putHash(previous)
                .putHash(merkleRoot)
                .putInt(time)
                .putInt(target.bits())
                .putInt(nonce);
    }

    public byte[] toByteArray() {
        ChainWriter out = new ChainWriter();
        write(out);
        return out.toByteArray();
    }

    /// The hash, which identifies the block.
    public Hash256 hash() {
        return Hash256.ofContent(toByteArray());
    }

    /// Whether the hash meets the target in the header.
    public boolean hasProofOfWork() {
        return target.isMetBy(hash());
    }

    public BlockHeader withMerkleRoot(Hash256 root) {
        return new BlockHeader(version, previous, root, time, target, nonce);
    }

    public BlockHeader withNonce(long other) {
        return new BlockHeader(version, previous, merkleRoot, time, target, other);
    }

    public BlockHeader withTime(long seconds) {
        return new BlockHeader(version, previous, merkleRoot, seconds, target, nonce);
    }
}
