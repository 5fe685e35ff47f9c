package dsim.algorithm.file;

import com.google.common.base.Strings;
import java.nio.file.Path;

/// Finds the folder in which dsim keeps files that its user may delete at any time.
public final class UserCache {

    private UserCache() {}

    /// The path of an entry, such as `~/.cache/dsim/outputs`. Neither the entry nor its folder need exist.
    public static Path entry(String name) {
        String caches = Strings.nullToEmpty(System.getenv("XDG_CACHE_HOME"));
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        return (caches.isEmpty() ? Path.of(home, ".cache") : Path.of(caches))
                .resolve("dsim")
                .resolve(name);
    }
}
