import java.net.*;
import java.nio.ByteBuffer;
import java.nio.channels.*;
import java.nio.file.Path;
import java.util.*;

public class Channels extends Probe {
    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    static int next(Selector selector) throws Exception {
        selector.selectedKeys().clear();
        selector.select();
        return selector.selectedKeys().iterator().next().readyOps();
    }

    public static void main(String[] args) throws Exception {
        Selector selector = Selector.open();
        ServerSocketChannel server = ServerSocketChannel.open().bind(ANY_PORT);
        server.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        show("idle", () -> Arrays.asList(server.accept(), selector.selectNow(), selector.select(20)));
        spawn(selector::wakeup);
        show("woken", selector::select);
        SocketChannel client = SocketChannel.open(server.getLocalAddress());
        show("acceptable", () -> next(selector));
        SocketChannel peer = server.accept();
        SelectionKey key = peer.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        show("nothing to read", () -> peer.read(ByteBuffer.allocate(1)));
        client.write(new ByteBuffer[] {ByteBuffer.wrap("gat".getBytes()), ByteBuffer.wrap("hered".getBytes())});
        ByteBuffer[] parts = {ByteBuffer.allocate(2), ByteBuffer.allocate(6)};
        show("scattered", () -> List.of(next(selector), peer.read(parts), new String(parts[1].array())));
        show("file", () -> {
            try (FileChannel file = FileChannel.open(Path.of("given.txt"))) {
                return List.of(file.transferTo(0, 100, client), next(selector), peer.read(ByteBuffer.allocate(100)));
            }
        });
        long sent = 0;
        for (int count = 1; count > 0 && sent < 100_000_000; sent += count) {
            count = peer.write(ByteBuffer.allocate(1 << 16));
        }
        System.out.println("the buffer fills: " + (sent < 100_000_000));
        while (sent > 0) {
            sent -= client.read(ByteBuffer.allocate(1 << 16));
        }
        key.interestOps(SelectionKey.OP_WRITE);
        show("writable again", () -> next(selector));
        key.interestOps(SelectionKey.OP_READ);
        Thread main = Thread.currentThread();
        spawn(() -> {
            Thread.sleep(50);
            main.interrupt();
        });
        show("interrupted", () -> client.read(ByteBuffer.allocate(1)));
        Thread.interrupted();
        show("end", () -> List.of(next(selector), peer.read(ByteBuffer.allocate(1))));
        peer.close();
        SocketAddress gone = server.getLocalAddress();
        server.close();
        selector.selectNow();
        SocketChannel late = SocketChannel.open();
        late.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
        show("refused", () -> late.connect(gone) || next(selector) > 0 && late.finishConnect());

        DatagramChannel datagrams = DatagramChannel.open().bind(ANY_PORT);
        datagrams.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        datagrams.send(ByteBuffer.allocate(3), datagrams.getLocalAddress());
        show("datagram", () -> List.of(next(selector), datagrams.receive(ByteBuffer.allocate(9)).equals(datagrams.getLocalAddress())));
        selector.close();
        show("closed", selector::select);

        AsynchronousServerSocketChannel listener = AsynchronousServerSocketChannel.open().bind(ANY_PORT);
        java.util.concurrent.Future<AsynchronousSocketChannel> accepted = listener.accept();
        AsynchronousSocketChannel caller = AsynchronousSocketChannel.open();
        caller.connect(listener.getLocalAddress()).get();
        java.util.concurrent.Future<Integer> read = accepted.get().read(ByteBuffer.allocate(9));
        show("asynchronous", () -> List.of(caller.write(ByteBuffer.allocate(4)).get(), read.get()));
        show("asynchronous refusal", () -> AsynchronousSocketChannel.open().connect(gone).get());
    }
}
