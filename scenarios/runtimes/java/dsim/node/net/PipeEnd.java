package dsim.node.net;

import static dsim.node.Hook.Place.CALL;

import dsim.node.BusyLoops;
import dsim.node.Hook;
import dsim.node.NativeBytes;
import java.io.IOException;
import java.nio.ByteBuffer;

/** One end of a {@code Pipe}, with the capacity that it has on Linux. The JDK reads and writes it like a socket. */
public final class PipeEnd extends Endpoint {

    private static final int CAPACITY = 1 << 16;

    /** A write of at most so many bytes is never divided. */
    private static final int ATOMIC_BYTES = 4096;

    /** Both ends have the same one, ready for writing. */
    private final ByteBuffer content;

    private PipeEnd other = this;
    private boolean isClosed;

    private PipeEnd(ByteBuffer content) {
        this.content = content;
    }

    /** The numbers of the source and of the sink. */
    @Hook(at = CALL, of = "sun/nio/ch/IOUtil.makePipe", in = "sun/nio/ch/PipeImpl")
    public static long openPipe(boolean isBlocking) throws IOException {
        PipeEnd source = new PipeEnd(ByteBuffer.allocate(CAPACITY));
        PipeEnd sink = new PipeEnd(source.content);
        source.other = sink;
        sink.other = source;
        source.isBlocking = isBlocking;
        sink.isBlocking = isBlocking;
        return (long) source.open() << Integer.SIZE | sink.open();
    }

    @Override
    boolean isReadable() {
        return available() > 0 || other.isClosed;
    }

    @Override
    boolean isWritable() {
        return content.remaining() >= ATOMIC_BYTES || other.isClosed;
    }

    @Override
    int available() {
        return content.position();
    }

    @Override
    int read(long address, int length) {
        int status = await(this::isReadable);
        if (status != 0) {
            return status;
        } else if (available() == 0) {
            BusyLoops.onPoll();
            return -1;
        }
        int count = NativeBytes.write(content.flip(), address, length);
        content.compact();
        return count;
    }

    @Override
    int write(byte[] bytes) throws IOException {
        int needed = bytes.length <= ATOMIC_BYTES ? bytes.length : 1;
        int written = 0;
        do {
            int status = await(() -> content.remaining() >= needed || other.isClosed);
            if (status != 0) {
                return written > 0 ? written : status;
            } else if (other.isClosed) {
                throw new IOException("Broken pipe");
            }
            int count = Math.min(bytes.length - written, content.remaining());
            content.put(bytes, written, count);
            written += count;
        } while (isBlocking && written < bytes.length);
        return written;
    }

    @Override
    void close() {
        isClosed = true;
    }

    @Override
    String kind() {
        throw new AssertionError("a pipe is never bound");
    }

    @Override
    void on(String[] event) {
        throw new AssertionError("a pipe is never bound");
    }
}
