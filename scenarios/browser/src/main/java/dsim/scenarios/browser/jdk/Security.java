package dsim.scenarios.browser.jdk;

import org.jspecify.annotations.Nullable;

/// Replaces [java.security.Security].
public final class Security {

    private Security() {}

    public static @Nullable String getProperty(String name) {
        return null;
    }
}
