package dsim.node.net;

import dsim.node.NativeBytes;
import dsim.node.Unsafe;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;

/** The structures of C that the JDK passes to the system calls of sockets. Pointers have 64 bits. */
final class Structures {

    /** The size of a {@code struct iovec}: a pointer and a length. */
    private static final int VECTOR_BYTES = 16;

    /** Where a {@code struct sockaddr_in} has its port, which the address follows. */
    private static final int PORT_OFFSET = 2;

    private static final short AF_INET = 2;

    private Structures() {}

    static long bufferAddress(long vectors, int index) {
        return Unsafe.getUnsafe().getLong(vectors + (long) index * VECTOR_BYTES);
    }

    static int bufferLength(long vectors, int index) {
        return (int) Unsafe.getUnsafe().getLong(vectors + (long) index * VECTOR_BYTES + Long.BYTES);
    }

    /** The content of several buffers. */
    static byte[] gather(long vectors, int count) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (int i = 0; i < count; i++) {
            all.writeBytes(NativeBytes.read(bufferAddress(vectors, i), bufferLength(vectors, i)));
        }
        return all.toByteArray();
    }

    static InetSocketAddress readSocketAddress(long address) {
        ByteBuffer fields = ByteBuffer.wrap(NativeBytes.read(address + PORT_OFFSET, Short.BYTES + Integer.BYTES));
        int port = Short.toUnsignedInt(fields.getShort());
        return new InetSocketAddress(Names.address(fields.getInt()), port);
    }

    static void writeSocketAddress(InetSocketAddress value, long address) {
        ByteBuffer fields = ByteBuffer.allocate(Short.BYTES + Integer.BYTES);
        fields.putShort((short) value.getPort()).put(value.getAddress().getAddress());
        NativeBytes.write(fields.flip(), address + PORT_OFFSET, fields.capacity());
        // Linux has a family of two bytes; macOS has a length and a family of one byte each
        Unsafe.getUnsafe()
                .putShort(address, System.getProperty("os.name").equals("Linux") ? AF_INET : (short) (AF_INET << 8));
    }
}
