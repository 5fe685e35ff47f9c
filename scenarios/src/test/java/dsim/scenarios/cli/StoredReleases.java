package dsim.scenarios.cli;

import com.google.common.collect.ImmutableSet;
import java.nio.file.Path;

/// Keeps the basic tests from growing with each release: they replay the newest two releases, and the proofs all
/// others.
final class StoredReleases {

    private static final ImmutableSet<String> NEWEST_TWO = ImmutableSet.of("0.23.0", "0.24.0");

    private StoredReleases() {}

    /// Whether a path that begins with the folder of a release belongs to the basic tests.
    static boolean isRecent(Path file) {
        return NEWEST_TWO.contains(file.getName(0).toString());
    }
}
