package dsim.node.net;

import static dsim.node.Hook.Place.BODY;

import dsim.node.BusyLoops;
import dsim.node.Hook;
import dsim.node.NativeBytes;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The system calls by which the JDK reads and writes sockets. */
public final class Transfers {

    private static final String STREAM = "sun/nio/ch/SocketDispatcher.";
    private static final String DATAGRAM = "sun/nio/ch/DatagramDispatcher.";

    /** The return value that makes the JDK copy the bytes itself. */
    private static final int UNSUPPORTED = -4;

    private Transfers() {}

    @Hook(
            at = BODY,
            of = {STREAM + "read", DATAGRAM + "read"})
    public static int read(FileDescriptor socket, long address, int length) throws IOException {
        return Descriptor.of(socket, Endpoint.class).read(address, length);
    }

    @Hook(at = BODY, of = STREAM + "readv")
    public static long readStream(FileDescriptor socket, long vectors, int count) throws IOException {
        Endpoint connection = Descriptor.of(socket, Endpoint.class);
        long total = 0;
        for (int i = 0; i < count && (i == 0 || (total > 0 && connection.available() > 0)); i++) {
            total += connection.read(Structures.bufferAddress(vectors, i), Structures.bufferLength(vectors, i));
        }
        return total;
    }

    @Hook(at = BODY, of = DATAGRAM + "readv")
    public static long readDatagram(FileDescriptor socket, long vectors, int count) throws IOException {
        UdpSocket receiver = Descriptor.of(socket, UdpSocket.class);
        int status = receiver.await(receiver::isReadable);
        if (status != 0) {
            return status;
        }
        ByteBuffer bytes = receiver.take().bytes();
        for (int i = 0; i < count; i++) {
            NativeBytes.write(bytes, Structures.bufferAddress(vectors, i), Structures.bufferLength(vectors, i));
        }
        return bytes.position();
    }

    @Hook(at = BODY, of = "sun/nio/ch/DatagramChannelImpl.receive0")
    public static int receive(FileDescriptor socket, long address, int length, long sender) throws IOException {
        UdpSocket receiver = Descriptor.of(socket, UdpSocket.class);
        int status = receiver.await(receiver::isReadable);
        if (status != 0) {
            return status;
        }
        UdpSocket.Datagram datagram = receiver.take();
        Structures.writeSocketAddress(datagram.from(), sender);
        return NativeBytes.write(datagram.bytes(), address, length);
    }

    @Hook(at = BODY, of = "sun/nio/ch/Net.available")
    public static int available(FileDescriptor socket) throws IOException {
        int count = Descriptor.of(socket, Endpoint.class).available();
        if (count == 0) {
            BusyLoops.onPoll();
        }
        return count;
    }

    @Hook(
            at = BODY,
            of = {STREAM + "write", DATAGRAM + "write"})
    public static int write(FileDescriptor socket, long address, int length) throws IOException {
        return Descriptor.of(socket, Endpoint.class).write(NativeBytes.read(address, length));
    }

    @Hook(
            at = BODY,
            of = {STREAM + "writev", DATAGRAM + "writev"})
    public static long writeAll(FileDescriptor socket, long vectors, int count) throws IOException {
        return Descriptor.of(socket, Endpoint.class).write(Structures.gather(vectors, count));
    }

    @Hook(at = BODY, of = "sun/nio/ch/DatagramChannelImpl.send0")
    public static int send(FileDescriptor socket, long address, int length, long target) throws IOException {
        return Descriptor.of(socket, UdpSocket.class)
                .send(NativeBytes.read(address, length), Structures.readSocketAddress(target));
    }

    @Hook(at = BODY, of = "sun/nio/ch/FileDispatcherImpl.transferTo0")
    public static long sendFile() {
        return UNSUPPORTED;
    }
}
