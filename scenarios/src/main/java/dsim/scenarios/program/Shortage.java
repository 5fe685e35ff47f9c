package dsim.scenarios.program;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the real machine may lack. A program sees a shortage as an error of its own, so a run that has met one has no
/// result. The limits of the simulated machine are no shortages: a program that exceeds them fails.
public enum Shortage {
    DISK(
            "disk space",
            "Make room in the temporary folder (usually /tmp) and in dsim's cache (usually ~/.cache/dsim)",
            "No space left on device|Disk quota exceeded"),
    THREADS(
            "threads or processes",
            "Use fewer --jobs, or raise 'ulimit -u'",
            "unable to create native thread|pthread_create failed|Failed to start (the native )?thread"
                    + "|Cannot create [\\w ]*thread|can't start new thread|Resource temporarily unavailable"),
    MEMORY(
            "memory",
            "Use fewer --jobs, or end other programs",
            "Cannot allocate memory|\\bMemoryError|insufficient memory for the Java|Could not reserve enough space"),
    OPEN_FILES("open files", "Use fewer --jobs, or raise 'ulimit -n'", "Too many open files");

    private final String noun;
    private final String advice;
    private final Pattern words;

    Shortage(String noun, String advice, String words) {
        this.noun = noun;
        this.advice = advice;
        this.words = Pattern.compile(words);
    }

    /// The shortage that an error message reports. The operating system, the JVM and Python tell it only in words.
    public static Optional<Shortage> in(String message) {
        return Stream.of(values())
                .filter(shortage -> shortage.words.matcher(message).find())
                .findFirst();
    }

    /// Throws the [#exception] of a shortage if an [IOException] or an [OutOfMemoryError] in a causal chain reports
    /// one. Other exceptions do not count, because they may quote a program or a checker.
    public static void ruleOut(Throwable failure) {
        for (Throwable cause : Throwables.getCausalChain(failure)) {
            if (cause instanceof IOException || cause instanceof OutOfMemoryError) {
                ruleOut(String.valueOf(cause.getMessage()));
            }
        }
    }

    /// Throws the [#exception] of a shortage if an error message of dsim's own code reports one.
    public static void ruleOut(String message) {
        in(message).ifPresent(shortage -> {
            throw shortage.exception();
        });
    }

    /// The exception that ends a run.
    public DisturbedException exception() {
        return new DisturbedException("this machine has run out of " + noun + ", so the run has no result. " + advice
                + ". If that does not help, a program asks for too much");
    }
}
