package dsim.scenarios.program.process;

import dsim.scenarios.program.Shortage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// The process of one node, as a stream of bytes in each direction.
///
/// If something kills the interpreter or the JVM of a node, dsim exits with code 2. When dsim ends, even by `kill -9`,
/// all its processes end too. The only exception is a JVM that is waiting for a debugger.
public interface NodeProcess {

    /// Writes at least one byte.
    ///
    /// @throws java.net.SocketTimeoutException if the limit is [over][ProcessorLimit#isOver] before
    void write(ByteBuffer bytes, ProcessorLimit limit) throws IOException;

    /// Reads at least one byte.
    ///
    /// @throws java.net.SocketTimeoutException if the limit is [over][ProcessorLimit#isOver] before
    /// @throws java.io.EOFException if the process has ended
    void read(ByteBuffer into, ProcessorLimit limit) throws IOException;

    /// The process of the operating system; empty if it is not known yet, or has ended at once.
    Optional<ProcessHandle> handle();

    /// Answers a line that is a request to the launcher, and no part of the run; empty for any other line.
    default Optional<String> answer(List<String> words) {
        return Optional.empty();
    }

    /// Ends a process that does not answer, and finds the line that was running.
    Optional<String> terminate();

    /// Whether a process that has ended, or was terminated, had no memory left to go on or to report that.
    default boolean isOutOfMemory() {
        return false;
    }

    /// The shortage of the real machine that the process has logged, if any.
    default Optional<Shortage> shortage() {
        return Optional.empty();
    }

    /// Names the process as the subject of a sentence such as "... was killed".
    String description();

    /// Kills the process.
    ///
    /// @param awaitsEnd whether to wait until the kernel has released its locks, which others may want next
    void kill(boolean awaitsEnd);
}
