package dsim.algorithms.bitcoin.tamper;

import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.DoubleSha256;
import dsim.algorithms.bitcoin.chain.Hash256;
import java.math.BigInteger;
import java.util.Optional;
import java.util.function.LongPredicate;

/// Searches for a header whose hash meets its target: tries all nonces from 0 on, then the same one second later, and
/// so on. The same header always gives the same result.
public final class Miner {

    private static final long NONCES = 1L << 32;
    private static final int NONCE_AT = BlockHeader.SIZE - Integer.BYTES;
    private static final long TELL_EVERY = 1 << 16;

    private Miner() {}

    /// The result of a search.
    ///
    /// @param header the header that meets the target, if one was found
    /// @param tries number of tried headers
    public record Result(Optional<BlockHeader> header, long tries) {}

    public static BigInteger expectedTries(BlockHeader header) {
        return header.target().work();
    }

    /// Varies nonce and time of a header until it meets its target.
    ///
    /// @param triesMax maximum number of tries
    /// @param goesOn called regularly with the number of tries; false ends the search
    public static Result mine(BlockHeader header, long triesMax, LongPredicate goesOn) {
        DoubleSha256 hashing = new DoubleSha256();
        byte[] hash = new byte[Hash256.SIZE];
        long tries = 0;
        for (long time = header.time(); time < NONCES; time++) {
            byte[] bytes = header.withTime(time).toByteArray();
            for (long nonce = 0; nonce < NONCES; nonce++) {
                if (tries == triesMax || (tries % TELL_EVERY == 0 && !goesOn.test(tries))) {
                    return new Result(Optional.empty(), tries);
                }
                tries++;
                put(nonce, bytes);
                hashing.into(hash, bytes);
                if (mayMeet(hash, header)) {
                    BlockHeader found = header.withTime(time).withNonce(nonce);
                    if (found.hasProofOfWork()) {
                        return new Result(Optional.of(found), tries);
                    }
                }
            }
        }
        return new Result(Optional.empty(), tries);
    }

    private static void put(long nonce, byte[] bytes) {
        for (int i = 0; i < Integer.BYTES; i++) {
            bytes[NONCE_AT + i] = (byte) (nonce >>> (Byte.SIZE * i));
        }
    }

    /// A fast check before the exact one: whether the highest bytes of the hash, which come last, are low enough.
    private static boolean mayMeet(byte[] hash, BlockHeader header) {
        int size = header.target().bits() >>> 24;
        for (int i = Hash256.SIZE - 1; i >= Math.max(0, size); i--) {
            if (hash[i] != 0) {
                return false;
            }
        }
        return true;
    }
}
