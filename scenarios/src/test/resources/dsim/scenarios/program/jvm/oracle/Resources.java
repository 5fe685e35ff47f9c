import java.io.*;
import java.lang.management.*;
import java.net.*;
import java.nio.ByteBuffer;
import java.nio.channels.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.locks.*;

/** Uses pipes, large buffers, open files and the bean of threads. */
public class Resources extends Probe {
    static void pipes() throws Exception {
        Pipe pipe = Pipe.open();
        Selector selector = Selector.open();
        pipe.source().configureBlocking(false).register(selector, SelectionKey.OP_READ);
        show("empty", () -> selector.selectNow() + " " + pipe.source().read(ByteBuffer.allocate(1)));
        Thread writer = spawn(() -> {
            pipe.sink().write(ByteBuffer.allocate(200_000));
            pipe.sink().close();
        });
        long total = 0;
        for (long count = 0; count >= 0; count = pipe.source().read(new ByteBuffer[] {ByteBuffer.allocate(9), ByteBuffer.allocate(9000)})) {
            total += count;
            selector.select(5000);
            selector.selectedKeys().clear();
        }
        writer.join();
        System.out.println("piped " + total);
        Pipe full = Pipe.open();
        full.sink().configureBlocking(false);
        show("full", () -> full.sink().write(ByteBuffer.allocate(99_999)) > 0 && full.sink().write(ByteBuffer.allocate(1)) == 0);
        full.source().close();
        show("closed", () -> full.sink().write(ByteBuffer.allocate(1)));
    }

    static void buffers() throws Exception {
        ServerSocket server = new ServerSocket(0);
        int[] received = {0};
        Thread reader = spawn(() -> received[0] = server.accept().getInputStream().readAllBytes().length);
        try (SocketChannel channel = SocketChannel.open(new InetSocketAddress("localhost", server.getLocalPort()))) {
            show("wrote", () -> channel.write(ByteBuffer.allocate(2_500_000)));
        }
        reader.join();
        System.out.println("received " + received[0]);
        ByteBuffer kept = ByteBuffer.allocateDirect(1 << 20).putInt(0, 42);
        for (int i = 0; i < 70; i++) ByteBuffer.allocateDirect(8 << 20);
        System.out.println("kept " + kept.getInt(0));
    }

    static void files() throws Exception {
        try (RandomAccessFile old = new RandomAccessFile("given.txt", "r"); FileChannel channel = FileChannel.open(Path.of("given.txt"))) {
            old.readLine();
            Files.writeString(Path.of("given.txt"), "more\n", StandardOpenOption.APPEND);
            show("appended", () -> old.readLine() + " " + channel.size());
        }
    }

    static void stuck(String name, Action action) {
        Thread thread = new Thread(() -> attempt(name, action), name);
        thread.setDaemon(true);
        thread.start();
    }

    static void deadlock() throws Exception {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        show("no deadlock", threads::findDeadlockedThreads);
        Object monitor = new Object();
        ReentrantLock lock = new ReentrantLock();
        stuck("first", () -> {
            synchronized (monitor) {
                while (!lock.isLocked()) Thread.sleep(10);
                lock.lockInterruptibly();
            }
        });
        stuck("second", () -> {
            while (Thread.getAllStackTraces().keySet().stream().noneMatch(each -> each.getName().equals("first") && each.getState() == Thread.State.TIMED_WAITING)) Thread.sleep(3);
            lock.lock();
            synchronized (monitor) {
                Thread.sleep(600_000);
            }
        });
        while (threads.findDeadlockedThreads() == null) Thread.sleep(10);
        show("by monitors", threads::findMonitorDeadlockedThreads);
        Arrays.stream(threads.getThreadInfo(threads.findDeadlockedThreads()))
                .map(info -> info.getThreadName() + " " + info.getThreadState() + " " + info.getLockInfo().getClassName() + " " + info.getLockOwnerName())
                .sorted()
                .forEach(System.out::println);
        Thread first = Thread.getAllStackTraces().keySet().stream().filter(each -> each.getName().equals("first")).findAny().get();
        first.interrupt();
        first.join();
    }

    public static void main(String[] args) throws Exception {
        pipes();
        buffers();
        files();
        deadlock();
    }
}
