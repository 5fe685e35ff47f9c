package dsim.scenarios.program.jvm;

import java.util.Objects;
import java.util.function.Consumer;

/// Tells the user why Java programs start slowly. By default, the notices go to standard error.
public final class JdkNotices {

    private static final InheritableThreadLocal<Consumer<String>> RECEIVER = new InheritableThreadLocal<>();

    private JdkNotices() {}

    /// Redirects the notices of this thread, and of the threads that it creates from now on.
    public static void sendTo(Consumer<String> receiver) {
        RECEIVER.set(receiver);
    }

    static void print(String notice) {
        Objects.<Consumer<String>>requireNonNullElse(RECEIVER.get(), System.err::println)
                .accept(notice);
    }
}
