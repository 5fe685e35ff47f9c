package dsim.scenarios.python.process;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The process of one node, and the connection to it: lines of words. See {@code channel.py}. */
final class ShimProcess implements AutoCloseable {

    private static final int LINE_BYTES_MAX = 4 << 20;
    private static final Splitter WORDS = Splitter.on(' ');

    /** The innermost frame of a thread, and a frame outside of libraries, as {@code faulthandler} prints them. */
    private static final Pattern WAITING =
            Pattern.compile("first\\):\n.*dsim_shim.* in (_switch|_bootstrap|await_turn)\\b");

    private static final Pattern OWN_FRAME =
            Pattern.compile("File \"(?![^\"]*/(?:dsim_shim|python3[.0-9]*)/)[^\"]*/([^\"/]+)\", line ([0-9]+)");

    private final SocketChannel channel;
    private final Selector selector = Selector.open();
    private final SelectionKey key;
    private final Duration stepLimit;
    private final Optional<ProcessHandle> handle;
    private final StringBuilder unsent = new StringBuilder();
    private final ByteBuffer received = ByteBuffer.allocate(1 << 14).flip();

    /** How long the current step has taken the process. The time in which dsim prints does not count. */
    private long waitedNanos;

    private boolean hasLocks;

    ShimProcess(ForkServer server, Duration stepLimit) throws IOException {
        this.stepLimit = stepLimit;
        this.channel = server.fork();
        this.key = channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
        this.handle = ProcessHandle.of(Long.parseLong(receive().get(1)));
    }

    static String encode(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    static String decode(String word) {
        return new String(HexFormat.of().parseHex(word), StandardCharsets.UTF_8);
    }

    /** Queues a line until the next {@link #receive}. */
    void send(Object... words) {
        Joiner.on(' ').appendTo(unsent, words).append('\n');
    }

    void beginStep() {
        waitedNanos = 0;
    }

    /**
     * The words of the next line.
     *
     * @throws SocketTimeoutException if the step takes too long
     * @throws IOException if the process has ended
     */
    List<String> receive() throws IOException {
        flush();
        StringBuilder line = new StringBuilder();
        for (char next = read(); next != '\n'; next = read()) {
            if (line.append(next).length() > LINE_BYTES_MAX) {
                throw new IOException("a line of the shim is too long");
            }
        }
        return WORDS.splitToList(line);
    }

    private void flush() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(unsent.toString().getBytes(StandardCharsets.US_ASCII));
        unsent.setLength(0);
        while (bytes.hasRemaining()) {
            if (channel.write(bytes) == 0) {
                await(SelectionKey.OP_WRITE);
            }
        }
    }

    private char read() throws IOException {
        while (!received.hasRemaining()) {
            await(SelectionKey.OP_READ);
            int count = channel.read(received.clear());
            received.flip();
            if (count < 0) {
                throw new EOFException("the interpreter has ended");
            }
        }
        return (char) received.get();
    }

    private void await(int operation) throws IOException {
        if (waitedNanos > stepLimit.toNanos()) {
            throw new SocketTimeoutException();
        }
        long begun = System.nanoTime();
        key.interestOps(operation);
        selector.select(ready -> {}, stepLimit.minusNanos(waitedNanos).toMillis() + 1);
        waitedNanos += System.nanoTime() - begun;
    }

    /**
     * Ends a process that does not answer, with those that it has forked, and finds the line that was running.
     *
     * @param stacks the directory in which a process then writes the stacks of its threads, under its id
     */
    Optional<String> terminate(Path stacks) {
        List<ProcessHandle> processes = handle.stream()
                .flatMap(first -> Stream.concat(first.descendants(), Stream.of(first)))
                .toList();
        processes.forEach(ProcessHandle::destroy);
        try {
            awaitEnd();
            List<String> threads = new ArrayList<>();
            for (ProcessHandle process : processes) {
                String dump =
                        Files.readString(stacks.resolve(String.valueOf(process.pid())), StandardCharsets.ISO_8859_1);
                Splitter.on("\n\n").split(dump).forEach(threads::add);
            }
            return threads.stream()
                    .filter(WAITING.asPredicate().negate())
                    .flatMap(thread -> OWN_FRAME.matcher(thread).results())
                    .map(frame -> frame.group(1) + ":" + frame.group(2))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Waits until the process and those that it has forked have closed their files. */
    private void awaitEnd() throws IOException {
        beginStep();
        while (channel.read(received.clear()) >= 0) {
            await(SelectionKey.OP_READ);
        }
    }

    /** Lets {@link #close} wait until the kernel has released the locks of the process, which others may want next. */
    void awaitEndAtClose() {
        hasLocks = true;
    }

    @Override
    public void close() {
        try (channel;
                selector) {
            handle.ifPresent(ProcessHandle::destroyForcibly);
            if (hasLocks && channel.isOpen()) {
                awaitEnd();
            }
        } catch (SocketException | SocketTimeoutException e) {
            // it has ended with unread events, or a child of it hangs, which the server ends
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
