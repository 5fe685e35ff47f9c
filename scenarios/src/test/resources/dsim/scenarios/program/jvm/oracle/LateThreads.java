import com.sun.net.httpserver.HttpServer;
import java.lang.management.ManagementFactory;
import java.lang.ref.Cleaner;
import java.net.*;
import java.net.http.*;
import java.nio.ByteBuffer;
import java.nio.channels.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.logging.*;

/** Virtual threads use the parts of the JDK that start a thread of their own at their first use. */
public class LateThreads {

    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    static final ScopedValue<String> USER = ScopedValue.newInstance();

    public static void main(String[] args) throws Exception {
        show("walker", () -> StackWalker.getInstance().walk(frames -> frames.findFirst().get().getClassName()));
        show("logging", LateThreads::log);
        show("scoped value", () -> ScopedValue.where(USER, "ada").call(USER::get));
        show("stream socket", LateThreads::streamSocket);
        show("datagram socket", LateThreads::datagramSocket);
        show("selector", LateThreads::selector);
        show("asynchronous channel", LateThreads::asynchronousChannel);
        show("http", LateThreads::http);
        show("delay", () -> new CompletableFuture<>().completeOnTimeout("late", 10, TimeUnit.MILLISECONDS).get());
        show("common pool", () -> ForkJoinPool.commonPool().schedule(() -> 7, 10, TimeUnit.MILLISECONDS).get());
        show("cleaner", LateThreads::cleaner);
        show("finalizer", LateThreads::finalizer);
        show("deadlocks", () -> ManagementFactory.getThreadMXBean().findDeadlockedThreads());
        show("stacks", () -> Thread.getAllStackTraces().containsKey(Thread.currentThread()));
    }

    /** The sleep lets a thread run that the call has started. */
    static void show(String name, Callable<Object> call) throws InterruptedException {
        Thread.ofVirtual().start(() -> Probe.show(name, call)).join();
        Thread.sleep(1);
    }

    static Object log() {
        List<String> lines = new ArrayList<>();
        Logger logger = Logger.getAnonymousLogger();
        logger.setFilter(entry -> !lines.add(entry.getSourceMethodName() + " " + entry.getMessage()));
        logger.info("working");
        return lines;
    }

    static Object streamSocket() throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, ANY_PORT.getAddress());
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
                Socket client = new Socket()) {
            Future<Integer> read = threads.submit(() -> listener.accept().getInputStream().read());
            Thread.sleep(10);
            client.connect(listener.getLocalSocketAddress());
            Thread.sleep(10);
            client.getOutputStream().write(42);
            return read.get();
        }
    }

    static Object datagramSocket() throws Exception {
        try (DatagramSocket socket = new DatagramSocket(ANY_PORT)) {
            socket.setSoTimeout(10);
            socket.receive(new DatagramPacket(new byte[1], 1));
            return "received";
        }
    }

    static Object selector() throws Exception {
        try (Selector selector = Selector.open()) {
            return selector.select(10);
        }
    }

    static Object asynchronousChannel() throws Exception {
        try (var listener = AsynchronousServerSocketChannel.open().bind(ANY_PORT);
                var client = AsynchronousSocketChannel.open()) {
            client.connect(listener.getLocalAddress()).get();
            client.write(ByteBuffer.allocate(1)).get();
            return listener.accept().get().read(ByteBuffer.allocate(1)).get();
        }
    }

    static Object http() throws Exception {
        HttpServer server = HttpServer.create(ANY_PORT, 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write('x');
            exchange.close();
        });
        server.start();
        URI uri = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (HttpClient client = HttpClient.newHttpClient();
                var keptAlive = uri.toURL().openStream()) {
            HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofMinutes(5)).build();
            return new String(keptAlive.readAllBytes()) + client.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } finally {
            server.stop(0);
        }
    }

    static Object cleaner() {
        List<String> cleaned = new ArrayList<>();
        Cleaner.create().register(LateThreads.class, () -> cleaned.add("cleaned")).clean();
        return cleaned;
    }

    @SuppressWarnings("removal")
    static Object finalizer() {
        System.runFinalization();
        return "done";
    }
}
