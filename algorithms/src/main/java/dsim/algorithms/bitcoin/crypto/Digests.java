package dsim.algorithms.bitcoin.crypto;

import com.google.common.primitives.Bytes;
import dsim.actor.ByteString;
import java.nio.charset.StandardCharsets;
import org.bouncycastle.crypto.Digest;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;
import org.bouncycastle.crypto.digests.SHA1Digest;
import org.bouncycastle.crypto.digests.SHA256Digest;

/// Hash functions of scripts and addresses.
public final class Digests {

    private Digests() {}

    public static ByteString sha1(ByteString content) {
        return digest(new SHA1Digest(), content);
    }

    /// SHA-256: 32 bytes.
    public static ByteString sha256(ByteString content) {
        return digest(new SHA256Digest(), content);
    }

    /// RIPEMD-160: 20 bytes.
    public static ByteString ripemd160(ByteString content) {
        return digest(new RIPEMD160Digest(), content);
    }

    /// RIPEMD-160 of SHA-256, which identifies keys and scripts: 20 bytes.
    public static ByteString hash160(ByteString content) {
        return ripemd160(sha256(content));
    }

    /// SHA-256 with a tag that separates its uses (BIP 340).
    public static ByteString tagged(String tag, ByteString content) {
        byte[] name =
                sha256(ByteString.of(tag.getBytes(StandardCharsets.US_ASCII))).toByteArray();
        return sha256(ByteString.of(Bytes.concat(name, name, content.toByteArray())));
    }

    private static ByteString digest(Digest digest, ByteString content) {
        byte[] hash = new byte[digest.getDigestSize()];
        digest.update(content.toByteArray(), 0, content.size());
        digest.doFinal(hash, 0);
        return ByteString.of(hash);
    }
}
