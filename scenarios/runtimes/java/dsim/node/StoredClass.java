package dsim.node;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.zip.Adler32;
import java.util.zip.CRC32;

/** The format of the rewritten classes in the cache: a file is named after the original, and ends with a checksum. */
public final class StoredClass {

    public static final int CHECKSUM_BYTES = Long.BYTES;

    private StoredClass() {}

    public static String fileName(byte[] original) {
        return HexFormat.of().formatHex(checksum(original, original.length)) + "-" + original.length;
    }

    /** A cryptographic hash would make each node load the JDK's providers. */
    public static byte[] checksum(byte[] bytes, int length) {
        CRC32 first = new CRC32();
        Adler32 second = new Adler32();
        first.update(bytes, 0, length);
        second.update(bytes, 0, length);
        return ByteBuffer.allocate(CHECKSUM_BYTES)
                .putInt((int) first.getValue())
                .putInt((int) second.getValue())
                .array();
    }
}
