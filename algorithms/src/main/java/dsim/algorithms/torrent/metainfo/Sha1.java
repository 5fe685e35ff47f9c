package dsim.algorithms.torrent.metainfo;

import dsim.actor.ByteString;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/// The hash function of BitTorrent.
final class Sha1 {

    static final int SIZE = 20;

    private Sha1() {}

    static ByteString of(byte[] bytes, int length) {
        try {
            MessageDigest sha1 = MessageDigest.getInstance("SHA-1");
            sha1.update(bytes, 0, length);
            return ByteString.of(sha1.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-1", e);
        }
    }
}
