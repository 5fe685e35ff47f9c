package dsim.algorithm.node;

import java.util.Arrays;
import java.util.Objects;

/// Turns whatever a user's code throws into a failure that a report can show.
final class Failures {

    private Failures() {}

    /// Returns a [RuntimeException] or an [AssertionError], which hosts take for the failure of an actor. Its text is
    /// the same in every process, so that a record replays.
    ///
    /// @throws OutOfMemoryError if that is the given error, for which the machine may be to blame
    static Throwable reportable(Throwable thrown) {
        return switch (thrown) {
            case OutOfMemoryError ofMachine -> throw ofMachine;
            case ClassCastException _ -> at(thrown, new ClassCastException(withoutLoaders(thrown)));
            case RuntimeException _, AssertionError _ -> thrown;
            case StackOverflowError _ -> endlessRecursion(thrown);
            case LinkageError _ -> {
                Throwable cause = Objects.requireNonNullElse(thrown.getCause(), thrown);
                yield at(cause, new AssertionError("a class could not be initialized: " + cause));
            }
            default -> at(thrown, new AssertionError(thrown.toString()));
        };
    }

    /// The stack may overflow in a call of dsim or of the JDK, so the place begins with the user's last call.
    private static Throwable endlessRecursion(Throwable overflow) {
        Throwable failure = new AssertionError("a recursion has not ended");
        failure.setStackTrace(Arrays.stream(overflow.getStackTrace())
                .dropWhile(call -> call.getClassName().matches("(dsim|java|jdk|sun|com\\.google)\\..*"))
                .toArray(StackTraceElement[]::new));
        return failure;
    }

    /// The JVM names the class loaders in parentheses, with their identity hashes.
    private static String withoutLoaders(Throwable thrown) {
        return String.valueOf(thrown.getMessage()).replaceFirst(" \\(.* loader .*", "");
    }

    private static Throwable at(Throwable place, Throwable failure) {
        failure.setStackTrace(place.getStackTrace());
        return failure;
    }
}
