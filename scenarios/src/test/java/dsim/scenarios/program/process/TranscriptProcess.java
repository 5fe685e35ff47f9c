package dsim.scenarios.program.process;

import com.google.common.base.Splitter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Plays the steps of a [transcript][Transcripts] in the protocol of the runtimes, without any process.
final class TranscriptProcess implements NodeProcess {

    private static final long POLL_NANOS = 50_000_000;

    /// The steps that are left. They outlast the process, so a restart goes on at the last `@` that was reached.
    private final List<String> steps;

    private final Set<TranscriptProcess> lockHolders;
    private final long startedNanos;
    private final StringBuilder output = new StringBuilder();
    private int next;
    private long dueNanos;

    TranscriptProcess(Launcher.Start start, int port, List<String> steps, Set<TranscriptProcess> lockHolders) {
        this.steps = steps;
        this.lockHolders = lockHolders;
        this.startedNanos = Long.parseLong(String.valueOf(start.setup().get("started")));
        say("autobind 3 DATAGRAM 0.0.0.0 " + port + " NONE IPV4");
    }

    @Override
    public void write(ByteBuffer bytes, ProcessorLimit limit) {
        for (String line : Splitter.on('\n').split(StandardCharsets.US_ASCII.decode(bytes))) {
            if (line.startsWith("run ")) {
                run(Long.parseLong(Splitter.on(' ').splitToList(line).get(1)));
            } else if (line.startsWith("end ")) {
                say("waiting");
            }
        }
    }

    private void run(long uptimeNanos) {
        while (dueNanos <= uptimeNanos && next < steps.size()) {
            play(steps.get(next++), uptimeNanos);
        }
        if (next == steps.size()) {
            forgetPlayedSteps(0);
        }
        say("idle " + (dueNanos > uptimeNanos ? dueNanos : -1));
    }

    private void play(String step, long uptimeNanos) {
        String word = Splitter.on(' ').limit(2).splitToList(step).getFirst();
        String rest = step.substring(word.length()).strip();
        switch (word) {
            case "@" -> {
                forgetPlayedSteps(1);
                dueNanos = nanos(rest) - startedNanos;
            }
            case "nap" -> dueNanos = uptimeNanos + nanos(rest);
            case "stall" -> {
                say("preempted " + NodeConnection.encode("p.py:1") + " 1");
                dueNanos = uptimeNanos + nanos(rest);
            }
            case ">" ->
                say("datagram 3 127.0.0.1 6001 "
                        + (rest.startsWith("0x") ? rest.substring(2) : NodeConnection.encode(rest)));
            case "buffer" -> say("opened " + NodeConnection.encode(rest));
            case "exit" -> say(step);
            case "lock" -> {
                if (lockHolders.isEmpty()) {
                    lockHolders.add(this);
                } else {
                    next--;
                    dueNanos = uptimeNanos + POLL_NANOS;
                }
            }
            case "unlock" -> lockHolders.remove(this);
            case "-" -> {}
            default -> {
                boolean isFile = word.endsWith(".log");
                say("print " + NodeConnection.encode(isFile ? word : "") + " "
                        + NodeConnection.encode(isFile ? rest : step));
            }
        }
    }

    private void forgetPlayedSteps(int kept) {
        steps.subList(0, next - kept).clear();
        next = kept;
    }

    private static long nanos(String seconds) {
        return Math.round(Double.parseDouble(seconds) * 1e9);
    }

    private void say(String line) {
        output.append(line).append('\n');
    }

    @Override
    public void read(ByteBuffer into, ProcessorLimit limit) {
        int count = Math.min(into.remaining(), output.length());
        into.put(output.substring(0, count).getBytes(StandardCharsets.US_ASCII));
        output.delete(0, count);
    }

    @Override
    public Optional<ProcessHandle> handle() {
        return Optional.empty();
    }

    @Override
    public Optional<String> terminate() {
        return Optional.empty();
    }

    @Override
    public String description() {
        return "a transcript";
    }

    @Override
    public void kill(boolean awaitsEnd) {
        lockHolders.remove(this);
    }
}
