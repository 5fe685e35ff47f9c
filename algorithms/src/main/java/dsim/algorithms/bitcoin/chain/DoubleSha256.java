package dsim.algorithms.bitcoin.chain;

import dsim.actor.ByteString;
import java.security.DigestException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// SHA-256 applied twice. Reuses its memory. Not thread-safe.
public final class DoubleSha256 {

    private final MessageDigest sha256 = newSha256();
    private final byte[] hash = new byte[Hash256.SIZE];

    public Hash256 of(byte... content) {
        into(hash, content);
        return new Hash256(ByteString.of(hash));
    }

    /// The hash of two concatenated hashes: a node of a merkle tree.
    Hash256 of(Hash256 left, Hash256 right) {
        byte[] both = new byte[2 * Hash256.SIZE];
        left.bytes().copyTo(both, 0);
        right.bytes().copyTo(both, Hash256.SIZE);
        return of(both);
    }

    /// Writes the hash of an array to the first 32 bytes of another.
    public void into(byte[] target, byte[] content) {
        try {
            sha256.update(content, 0, content.length);
            sha256.digest(target, 0, Hash256.SIZE);
            sha256.update(target, 0, Hash256.SIZE);
            sha256.digest(target, 0, Hash256.SIZE);
        } catch (DigestException e) {
            throw new IllegalArgumentException("a target of " + target.length + " bytes", e);
        }
    }

    private static MessageDigest newSha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
