package dsim.scenarios.browser.jdk.methods;

import org.jspecify.annotations.Nullable;

/// Replaces methods of [StackTraceElement].
public final class StackTraceElementMethods {

    private StackTraceElementMethods() {}

    public static @Nullable String getModuleName(StackTraceElement element) {
        return null;
    }
}
