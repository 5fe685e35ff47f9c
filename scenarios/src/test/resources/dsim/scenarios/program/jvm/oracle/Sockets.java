import java.io.*;
import java.net.*;
import java.util.*;

public class Sockets extends Probe {
    static final InetAddress HOME = InetAddress.getLoopbackAddress();

    public static void main(String[] args) throws Exception {
        ServerSocket server = new ServerSocket(0, 50, HOME);
        int port = server.getLocalPort();
        show("second bind", () -> new ServerSocket(port, 50, HOME));
        Socket client = new Socket("localhost", port);
        Socket peer = server.accept();
        show("addresses", () -> List.of(client.getInetAddress(), client.getLocalAddress(), peer.getInetAddress(), peer.getPort() == client.getLocalPort()));
        show("options", () -> List.of(client.getSoLinger(), client.getTcpNoDelay(), client.getKeepAlive(), server.getReuseAddress()));
        peer.setSoTimeout(30);
        show("silence", () -> peer.getInputStream().read());
        peer.setSoTimeout(0);
        new DataOutputStream(client.getOutputStream()).writeBytes("byte by byte\n");
        client.shutdownOutput();
        show("half closed", () -> new String(peer.getInputStream().readAllBytes()).strip());
        attempt("write after shutdown", () -> client.getOutputStream().write(1));
        byte[] large = new byte[8_000_000];
        new Random(1).nextBytes(large);
        spawn(() -> {
            peer.getOutputStream().write(large);
            peer.close();
        });
        show("large", () -> Arrays.equals(large, client.getInputStream().readAllBytes()));
        client.close();
        show("closed", () -> client.getInputStream().read());

        Socket reset = new Socket(HOME, port);
        Socket abrupt = server.accept();
        abrupt.setSoLinger(true, 0);
        abrupt.close();
        show("reset", () -> reset.getInputStream().read());
        attempt("write after reset", () -> reset.getOutputStream().write(1));

        Socket waiting = new Socket(HOME, port);
        server.accept();
        spawn(() -> {
            Thread.sleep(50);
            waiting.close();
        });
        show("closed while reading", () -> waiting.getInputStream().read());
        server.setSoTimeout(20);
        show("nobody comes", server::accept);
        server.close();
        show("refused", () -> new Socket(HOME, port));

        DatagramSocket a = new DatagramSocket(0, HOME);
        DatagramSocket b = new DatagramSocket();
        DatagramPacket packet = new DatagramPacket(new byte[6], 6);
        for (String text : List.of("ab", "abcdefgh", "")) {
            b.send(new DatagramPacket(text.getBytes(), text.length(), a.getLocalSocketAddress()));
            a.receive(packet);
            show("datagram", () -> List.of(new String(packet.getData(), 0, packet.getLength()), packet.getAddress(), packet.getPort() == b.getLocalPort()));
        }
        attempt("too long", () -> b.send(new DatagramPacket(new byte[66_000], 66_000, a.getLocalSocketAddress())));
        a.setSoTimeout(20);
        attempt("no datagram", () -> a.receive(packet));
        b.connect(a.getLocalSocketAddress());
        a.close();
        b.send(new DatagramPacket(new byte[1], 1));
        attempt("port unreachable", () -> b.receive(packet));
        show("interface", () -> NetworkInterface.getByInetAddress(HOME).isLoopback());
    }
}
