package dsim.scenarios.browser.jdk;

import java.security.NoSuchAlgorithmException;
import org.bouncycastle.crypto.ExtendedDigest;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;

/// Replaces [java.security.MessageDigest].
public final class MessageDigest {

    private final ExtendedDigest digest;

    private MessageDigest(ExtendedDigest digest) {
        this.digest = digest;
    }

    public static MessageDigest getInstance(String algorithm) throws NoSuchAlgorithmException {
        return new MessageDigest(
                switch (algorithm) {
                    case "SHA-1" -> new SHA1Digest();
                    case "SHA-256" -> new SHA256Digest();
                    default -> throw new NoSuchAlgorithmException(algorithm);
                });
    }

    public String getAlgorithm() {
        return digest.getAlgorithmName();
    }

    public int getDigestLength() {
        return digest.getDigestSize();
    }

    public void update(byte[] bytes) {
        digest.update(bytes, 0, bytes.length);
    }

    public void update(byte[] bytes, int from, int length) {
        digest.update(bytes, from, length);
    }

    public byte[] digest() {
        byte[] hash = new byte[digest.getDigestSize()];
        digest.doFinal(hash, 0);
        return hash;
    }

    public int digest(byte[] target, int from, int length) {
        return digest.doFinal(target, from);
    }

    public byte[] digest(byte[] bytes) {
        update(bytes);
        return digest();
    }

    @Override
    public Object clone() throws CloneNotSupportedException {
        throw new CloneNotSupportedException();
    }
}
