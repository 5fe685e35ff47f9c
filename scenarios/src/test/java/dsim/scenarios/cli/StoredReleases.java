package dsim.scenarios.cli;

import com.google.common.collect.ImmutableSet;
import java.nio.file.Path;

/// Keeps the checks of a change from growing with each release: they try all files of the newest two releases. Most
/// files of the other releases wait for `.ci/release`.
public final class StoredReleases {

    private static final ImmutableSet<String> NEWEST_TWO = ImmutableSet.of("0.23.0", "0.24.0");

    private StoredReleases() {}

    /// Whether a path that begins with the folder of a release belongs to one of the newest two releases.
    public static boolean isRecent(Path file) {
        return NEWEST_TWO.contains(file.getName(0).toString());
    }
}
