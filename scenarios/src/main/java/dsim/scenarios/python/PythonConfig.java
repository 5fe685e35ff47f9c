package dsim.scenarios.python;

import com.google.common.collect.ImmutableList;
import java.time.Duration;
import java.util.Optional;

/**
 * The configuration of a group that runs a Python program.
 *
 * @param folder the absolute path against which the program and {@code cwd} are resolved
 * @param cwd the working directory; empty: that of the program's file
 * @param input the first lines of standard input
 * @param handover how long two nodes may lead at once
 */
public record PythonConfig(
        Template command,
        String folder,
        Optional<Template> cwd,
        ImmutableList<Template> input,
        Writes writes,
        Disk disk,
        ImmutableList<WatchRule> watch,
        Duration handover,
        Exceptions exceptions) {

    /** How the writes of a program arrive. */
    public enum Writes {
        WHOLE,
        /** In two parts, cut at random. */
        SPLIT,
        /** Together with those that follow at once. */
        MERGED
    }

    /** Which nodes see the files that a program writes. */
    public enum Disk {
        OWN,
        SHARED
    }

    /** What an uncaught exception means for {@code no-exception}. */
    public enum Exceptions {
        FAIL,
        ALLOWED
    }
}
