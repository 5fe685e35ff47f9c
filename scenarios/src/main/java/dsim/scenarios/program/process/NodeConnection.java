package dsim.scenarios.program.process;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/// The connection to the process of one node: lines of words. See `channel.py`.
public final class NodeConnection implements AutoCloseable {

    private static final int LINE_BYTES_MAX = 9 << 20;

    /// After this many requests, the time limit of a step starts again. A process with an empty cache makes one for
    /// each class that it loads.
    private static final int FREE_REQUESTS = 20_000;

    private static final Splitter WORDS = Splitter.on(' ');

    private final NodeProcess process;
    private final ProcessorLimit stepLimit;
    private final StringBuilder unsent = new StringBuilder();
    private final ByteBuffer received = ByteBuffer.allocate(1 << 14).flip();

    private int requests;
    private boolean hasLocks;

    public NodeConnection(NodeProcess process, Duration stepLimit) {
        this.process = process;
        ProcessorTime time = new ProcessorTime();
        process.handle().ifPresent(time::add);
        this.stepLimit = new ProcessorLimit(stepLimit, time::used);
    }

    /// A text as one word.
    public static String encode(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    static String decode(String word) {
        return new String(HexFormat.of().parseHex(word), StandardCharsets.UTF_8);
    }

    NodeProcess process() {
        return process;
    }

    /// Queues a line until the next [#receive].
    public void send(Object... words) {
        Joiner.on(' ').appendTo(unsent, words).append('\n');
    }

    void beginStep() {
        stepLimit.restart();
    }

    /// The words of the next line.
    ///
    /// @throws SocketTimeoutException if the step takes too much processor time, or the process is stalled
    /// @throws IOException if the process has ended
    public List<String> receive() throws IOException {
        while (true) {
            List<String> words = receiveLine();
            Optional<String> answer = process.answer(words);
            if (answer.isEmpty()) {
                return words;
            }
            send(answer.get());
            if (++requests <= FREE_REQUESTS) {
                stepLimit.restart();
            }
        }
    }

    private List<String> receiveLine() throws IOException {
        flush();
        StringBuilder line = new StringBuilder();
        for (char next = read(); next != '\n'; next = read()) {
            if (line.append(next).length() > LINE_BYTES_MAX) {
                throw new IOException("a line of the process is too long");
            }
        }
        return WORDS.splitToList(line);
    }

    /// Sends the queued lines.
    public void flush() throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(unsent.toString().getBytes(StandardCharsets.US_ASCII));
        unsent.setLength(0);
        while (bytes.hasRemaining()) {
            process.write(bytes, timeLeft());
            stepLimit.onProgress();
        }
    }

    private char read() throws IOException {
        if (!received.hasRemaining()) {
            process.read(received.clear(), timeLeft());
            received.flip();
            stepLimit.onProgress();
        }
        return (char) received.get();
    }

    private ProcessorLimit timeLeft() throws SocketTimeoutException {
        if (stepLimit.isExceeded()) {
            throw new SocketTimeoutException();
        }
        return stepLimit;
    }

    /// After a timeout, throws a [dsim.scenarios.program.StalledException] with this name unless the process has used
    /// up its processor time.
    public void requireNotStalled(String name) {
        stepLimit.requireNotStalled(name);
    }

    /// Lets [#close] wait until the kernel has released the locks of the process.
    void awaitEndAtClose() {
        hasLocks = true;
    }

    @Override
    public void close() {
        process.kill(hasLocks);
    }
}
