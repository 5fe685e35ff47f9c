package dsim.node;

import java.nio.ByteBuffer;

/** Copies bytes from and to the memory outside the heap, by which the JDK passes them to system calls. */
public final class NativeBytes {

    /** Where the elements of an array begin. The method of {@code Unsafe} for this has changed its type between releases. */
    private static final long ARRAY_OFFSET = findArrayOffset();

    private NativeBytes() {}

    private static long findArrayOffset() {
        try {
            return Unsafe.class.getField("ARRAY_BYTE_BASE_OFFSET").getLong(null);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    public static byte[] read(long address, int length) {
        byte[] bytes = new byte[length];
        Unsafe.getUnsafe().copyMemory(null, address, bytes, ARRAY_OFFSET, length);
        return bytes;
    }

    /** Moves as many bytes as there are, or fit. Returns their number. */
    public static int write(ByteBuffer from, long address, int length) {
        int count = Math.min(length, from.remaining());
        Unsafe.getUnsafe()
                .copyMemory(from.array(), ARRAY_OFFSET + from.arrayOffset() + from.position(), null, address, count);
        from.position(from.position() + count);
        return count;
    }
}
