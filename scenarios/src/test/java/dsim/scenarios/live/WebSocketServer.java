package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.primitives.Bytes;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import javax.net.ServerSocketFactory;

/// The server's side of RFC 6455 on loopback, without Netty. The test's own thread conducts the conversation.
final class WebSocketServer implements AutoCloseable {

    static final int TEXT = 1;
    static final int CLOSE = 8;
    static final int PING = 9;
    static final int PONG = 10;

    private static final int PATIENCE_MILLIS = 120_000;

    private final ServerSocket listener;
    private final List<Socket> sockets = new ArrayList<>();

    WebSocketServer(ServerSocketFactory factory) throws IOException {
        listener = factory.createServerSocket(0, 5, InetAddress.getLoopbackAddress());
        listener.setSoTimeout(PATIENCE_MILLIS);
    }

    int port() {
        return listener.getLocalPort();
    }

    /// Waits for a client and its HTTP request.
    Client accept() throws IOException {
        Socket socket = listener.accept();
        sockets.add(socket);
        socket.setSoTimeout(PATIENCE_MILLIS);
        return new Client(socket);
    }

    static final class Client {
        final Socket socket;
        private final DataInputStream in;
        private final StringBuilder request = new StringBuilder();

        private Client(Socket socket) throws IOException {
            this.socket = socket;
            in = new DataInputStream(socket.getInputStream());
            while (request.indexOf("\r\n\r\n") < 0) {
                request.append((char) in.readUnsignedByte());
            }
        }

        void respond(String statusAndHeaders) throws IOException {
            socket.getOutputStream()
                    .write(("HTTP/1.1 " + statusAndHeaders + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
        }

        Client upgrade() throws IOException, GeneralSecurityException {
            String key = request.toString().replaceFirst("(?is).*sec-websocket-key: (\\S+).*", "$1");
            byte[] hash = MessageDigest.getInstance("SHA-1")
                    .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(StandardCharsets.UTF_8));
            respond("101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: "
                    + Base64.getEncoder().encodeToString(hash));
            return this;
        }

        /// Sends a message in fragments of 7 bytes. Single quotes become double quotes.
        void send(String json) throws IOException {
            byte[] bytes = json.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            for (int at = 0; at < bytes.length; at += 7) {
                frame(
                        (at == 0 ? TEXT : 0) | (at + 7 >= bytes.length ? 0x80 : 0),
                        Arrays.copyOfRange(bytes, at, Math.min(bytes.length, at + 7)));
            }
        }

        void control(int opcode, String payload) throws IOException {
            frame(opcode | 0x80, payload.getBytes(StandardCharsets.UTF_8));
        }

        private void frame(int first, byte[] payload) throws IOException {
            socket.getOutputStream().write(Bytes.concat(new byte[] {(byte) first, (byte) payload.length}, payload));
        }

        /// Waits for a frame of a type, and answers the pings before it.
        String receive(int wanted) throws IOException {
            while (true) {
                int opcode = in.readUnsignedByte() & 15;
                int length = in.readUnsignedByte() - 0x80;
                assertTrue(length >= 0, "a client must mask its frames");
                byte[] payload = new byte[length == 126 ? in.readUnsignedShort() : length];
                byte[] mask = in.readNBytes(4);
                for (int i = 0; i < payload.length; i++) {
                    payload[i] = (byte) (in.readByte() ^ mask[i % 4]);
                }
                if (opcode == wanted) {
                    return new String(payload, StandardCharsets.UTF_8).replace('"', '\'');
                } else if (opcode == PING) {
                    frame(PONG | 0x80, payload);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
        for (Socket socket : Iterables.filter(sockets, each -> !each.isClosed())) {
            socket.setSoTimeout(1); // closing TLS waits for the client's answer
            socket.close();
        }
    }
}
