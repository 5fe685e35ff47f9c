package dsim.scenarios.bench;

import com.google.common.base.Splitter;
import com.sun.management.OperatingSystemMXBean;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// The processor time that this process and its children have used so far, in nanoseconds.
final class ProcessTimes {

    private static final Path THREADS = Path.of("/proc/self/task");
    private static final Path STATUS = Path.of("/proc/self/stat");
    private static final Splitter WORDS = Splitter.on(' ');
    private static final long NANOS_PER_TICK = 10_000_000;

    /// The positions of processor times in the status, after the name.
    private static final int KERNEL = 12;

    private static final int USER_OF_CHILDREN = 13;
    private static final int KERNEL_OF_CHILDREN = 14;

    private static final OperatingSystemMXBean PROCESS =
            (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();

    private ProcessTimes() {}

    static long total() {
        return PROCESS.getProcessCpuTime();
    }

    /// The time of the thread that collects garbage; 0 if the system does not report it.
    static long collection() {
        if (!Files.isDirectory(THREADS)) {
            return 0;
        }
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(THREADS)) {
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("comm")).startsWith("VM Thread")) {
                    return number(Files.readString(thread.resolve("schedstat")), 0);
                }
            }
            return 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The time in the kernel; 0 if the system does not report it.
    static long kernel() {
        return ticks(KERNEL);
    }

    /// The time of all children that have ended; elapsed time if the system does not report it.
    static long ofChildren() {
        return Files.exists(STATUS) ? ticks(USER_OF_CHILDREN) + ticks(KERNEL_OF_CHILDREN) : System.nanoTime();
    }

    /// The time of all children in the kernel; 0 if the system does not report it.
    static long kernelOfChildren() {
        return ticks(KERNEL_OF_CHILDREN);
    }

    private static long ticks(int position) {
        if (!Files.exists(STATUS)) {
            return 0;
        }
        try {
            String status = Files.readString(STATUS);
            return NANOS_PER_TICK * number(status.substring(status.lastIndexOf(')') + 2), position);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long number(String text, int position) {
        return Long.parseLong(WORDS.splitToList(text).get(position));
    }
}
