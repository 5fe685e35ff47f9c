package dsim.sim.socket;

import dsim.sim.tcp.Flow;

/// The sizes of the buffers of a socket, by the rules of Linux.
///
/// The send buffer holds 4 MiB. A program's receive buffer starts at 128 KiB, and grows by the number of bytes that the
/// program reads, up to 6 MiB. If the program sets a size, the buffer gets twice that size.
///
/// @param sendOption the value of `SO_SNDBUF`; 0 if it is not set
/// @param receiveOption likewise of `SO_RCVBUF`
record SocketBuffers(int sendOption, int receiveOption) {

    static final SocketBuffers DEFAULT = new SocketBuffers(0, 0);

    /// The default and the maximum of `tcp_rmem`.
    private static final int RECEIVE_BYTES_FIRST = 128 << 10;

    private static final int RECEIVE_BYTES_MAX = 6 << 20;

    /// `wmem_max` and `rmem_max`.
    private static final int OPTION_MAX = 4 << 20;

    private static final int SEND_BYTES_MIN = 4608;

    /// `rmem_default`.
    private static final int DATAGRAM_BYTES = 212_992;

    private static final int DATAGRAM_BYTES_MIN = 2304;

    /// The receive buffer of a socket for datagrams.
    int datagramBytes() {
        return receiveOption == 0 ? DATAGRAM_BYTES : Math.max(DATAGRAM_BYTES_MIN, doubled(receiveOption));
    }

    /// The bytes that a datagram occupies in a receive buffer, as measured on Linux's loopback: a block for the data,
    /// its headers and the kernel's notes, and a descriptor. Beyond 16 KiB, the data is in pages of its own.
    static int memoryOf(int datagramBytes) {
        int smallBlock = 576;
        int descriptor = 256;
        int needed = datagramBytes + 379;
        if (needed > 16 << 10) {
            return datagramBytes + smallBlock + descriptor;
        }
        return descriptor + (needed <= smallBlock ? smallBlock : Integer.highestOneBit(needed - 1) << 1);
    }

    int sendBytes() {
        return sendOption == 0 ? Flow.SEND_BUFFER_BYTES : Math.max(SEND_BYTES_MIN, doubled(sendOption));
    }

    /// Unless its size is set, the receive buffer grows with the bytes that were read.
    int receiveBytes(long readBytes) {
        return receiveOption == 0
                ? (int) Math.min(RECEIVE_BYTES_MAX, RECEIVE_BYTES_FIRST + readBytes)
                : Math.max(Flow.BUFFER_BYTES_MIN, doubled(receiveOption));
    }

    private static int doubled(int option) {
        return 2 * Math.min(option, OPTION_MAX);
    }
}
