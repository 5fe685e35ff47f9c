package dsim.sim.socket;

import dsim.sim.tcp.Flow;

/**
 * The sizes of the buffers of a TCP socket, by the rules of Linux.
 *
 * @param sendOption the value of {@code SO_SNDBUF}; 0 if it is not set
 * @param receiveOption likewise of {@code SO_RCVBUF}
 */
record SocketBuffers(int sendOption, int receiveOption) {

    static final SocketBuffers DEFAULT = new SocketBuffers(0, 0);

    /** The default and the maximum of {@code tcp_rmem}. */
    private static final int RECEIVE_BYTES_FIRST = 128 << 10;

    private static final int RECEIVE_BYTES_MAX = 6 << 20;

    /** {@code wmem_max} and {@code rmem_max}. */
    private static final int OPTION_MAX = 4 << 20;

    private static final int SEND_BYTES_MIN = 4608;

    int sendBytes() {
        return sendOption == 0 ? Flow.SEND_BUFFER_BYTES : Math.max(SEND_BYTES_MIN, doubled(sendOption));
    }

    /** Unless its size is set, the receive buffer grows with the bytes that were read. */
    int receiveBytes(long readBytes) {
        return receiveOption == 0
                ? (int) Math.min(RECEIVE_BYTES_MAX, RECEIVE_BYTES_FIRST + readBytes)
                : Math.max(Flow.BUFFER_BYTES_MIN, doubled(receiveOption));
    }

    private static int doubled(int option) {
        return 2 * Math.min(option, OPTION_MAX);
    }
}
