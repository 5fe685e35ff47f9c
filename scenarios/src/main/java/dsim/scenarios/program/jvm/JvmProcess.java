package dsim.scenarios.program.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.ThreadFactoryBuilder;
import com.google.common.util.concurrent.Uninterruptibles;
import dsim.scenarios.program.Shortage;
import dsim.scenarios.program.process.NodeProcess;
import dsim.scenarios.program.process.ProcessorLimit;
import dsim.sim.socket.ProgramException;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The JVM of one node, at the other end of two pipes. The JVM's own output goes to a log.
final class JvmProcess implements NodeProcess {

    /// Gives the pipes the descriptors 3 and 4, limits a file to 1 GiB, and leaves Ctrl-C to dsim.
    private static final String WRAPPER =
            "trap '' INT; ulimit -f 2097152 2>/dev/null; exec \"$@\" 3<&0 4>&1 </dev/null >&2";

    /// Other variables would be inputs that no record holds.
    private static final ImmutableSet<String> INHERITED = ImmutableSet.of("PATH", "HOME", "USER");

    private static final Duration DUMP_LIMIT = Duration.ofSeconds(10);
    private static final Pattern FRAME = Pattern.compile("\\tat ([^$(]+)[^(]*\\.[^.(]+\\(([^:)/]+:[0-9]+)\\)");
    private static final Pattern INITIALIZER =
            Pattern.compile("waiting on the Class initialization monitor for (\\S+)");

    /// A dump of the threads ends with the state of the heap. With a full one, the collector takes all the time.
    private static final Pattern FULL_HEAP = Pattern.compile(
            "OutOfMemoryError|eden +space \\d+K, +(9\\d|100)% used(?s:.*)the +space \\d+K, +(99|100)% used");

    private static final Pattern END_OF_DUMP = Pattern.compile("the +space .* used");

    /// A pipe has no timeout, so this ends a process that is late.
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor(
            new ThreadFactoryBuilder().setDaemon(true).build());

    private final String node;
    private final BuiltProgram program;
    private final List<RewrittenClasses> rewritten;
    private final Path log;
    private final Process process;
    private final Future<?> timer;

    /// The limit of the read or write in progress.
    private volatile Optional<ProcessorLimit> pending = Optional.empty();

    private volatile boolean isLate;

    JvmProcess(
            String node,
            BuiltProgram program,
            List<RewrittenClasses> rewritten,
            List<String> command,
            Map<String, String> variables,
            Path cwd,
            Path log)
            throws IOException {
        this.node = node;
        this.program = program;
        this.rewritten = rewritten;
        this.log = log;
        ProcessBuilder builder = new ProcessBuilder(ImmutableList.<String>builder()
                        .add("/bin/sh", "-c", WRAPPER, "sh")
                        .addAll(command)
                        .build())
                .directory(cwd.toFile())
                .redirectError(log.toFile());
        builder.environment().keySet().retainAll(INHERITED);
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().putAll(variables);
        this.process = builder.start();
        this.timer = TIMER.scheduleWithFixedDelay(this::enforceLimit, 1, 1, TimeUnit.SECONDS);
    }

    @Override
    public void write(ByteBuffer bytes, ProcessorLimit limit) throws IOException {
        pending = Optional.of(limit);
        try {
            process.getOutputStream().write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
            process.getOutputStream().flush();
            bytes.position(bytes.limit());
        } catch (IOException e) {
            throw isLate ? new SocketTimeoutException() : e;
        } finally {
            pending = Optional.empty();
        }
    }

    @Override
    public void read(ByteBuffer into, ProcessorLimit limit) throws IOException {
        pending = Optional.of(limit);
        try {
            int count =
                    process.getInputStream().read(into.array(), into.arrayOffset() + into.position(), into.remaining());
            if (count < 0 || isLate) {
                throw new EOFException("the JVM has ended");
            }
            into.position(into.position() + count);
        } catch (IOException e) {
            throw isLate ? new SocketTimeoutException() : e;
        } finally {
            pending = Optional.empty();
        }
    }

    @Override
    public Optional<String> answer(List<String> words) {
        if (!words.get(0).equals("rewrite")) {
            return Optional.empty();
        }
        RewrittenClasses classes = rewritten.get(Integer.parseInt(words.get(1)));
        try {
            return Optional.of(String.valueOf(classes.add(HexFormat.of().parseHex(words.get(2)))));
        } catch (IOException e) {
            throw new ProgramException(
                    "'" + classes.directory() + "' cannot be written; XDG_CACHE_HOME selects another cache", e);
        }
    }

    private void enforceLimit() {
        if (pending.filter(ProcessorLimit::isOver).isPresent()) {
            isLate = true;
            dumpAndKill();
        }
    }

    /// On the signal QUIT, a JVM prints the stacks of its threads.
    private synchronized void dumpAndKill() {
        long end = System.nanoTime() + DUMP_LIMIT.toNanos();
        try {
            if (process.isAlive()) {
                new ProcessBuilder("/bin/sh", "-c", "kill -QUIT " + process.pid())
                        .start()
                        .onExit()
                        .join();
            }
            while (process.isAlive() && !END_OF_DUMP.matcher(log()).find() && System.nanoTime() - end < 0) {
                Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(20));
            }
        } catch (IOException _) {
            // the report then has no line
        }
        kill(true);
    }

    @Override
    public Optional<ProcessHandle> handle() {
        return Optional.of(process.toHandle());
    }

    boolean isAlive() {
        return process.isAlive();
    }

    String log() {
        try {
            return Files.readString(log, ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }

    /// A thread that needs a class really blocks while another one initializes it. That is no fault of the program.
    @Override
    public Optional<String> terminate() {
        dumpAndKill();
        List<String> running = Splitter.on("\n\n")
                .splitToStream(log())
                .filter(thread -> !thread.contains("Scheduler.awaitBaton"))
                .toList();
        Optional<String> place = running.stream()
                .flatMap(thread -> FRAME.matcher(thread).results())
                .filter(frame -> program.ownClasses().contains(frame.group(1)))
                .map(frame -> frame.group(2))
                .findFirst();
        Matcher initializer = INITIALIZER.matcher(String.join("\n", running));
        if (initializer.find()) {
            throw new ProgramException(
                    node + ": " + place.map(line -> line + ": ").orElse("") + "using the class " + initializer.group(1)
                            + " while its static initializer waits in another thread is not supported in the simulator");
        }
        return place;
    }

    @Override
    public boolean isOutOfMemory() {
        return FULL_HEAP.matcher(log()).find();
    }

    @Override
    public Optional<Shortage> shortage() {
        return Shortage.in(log());
    }

    @Override
    public String description() {
        return "the JVM of " + node + " (" + program.main() + ")";
    }

    /// Always waits for the end, so that no process writes to a directory that is being removed.
    @Override
    public void kill(boolean awaitsEnd) {
        timer.cancel(false);
        process.destroyForcibly().onExit().join();
    }
}
