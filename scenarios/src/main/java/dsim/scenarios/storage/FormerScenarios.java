package dsim.scenarios.storage;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Resources;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.net.URL;

/// The shipped scenarios as an earlier release had them. They tell our changes of a scenario from a student's changes.
///
/// The resource folder `former/RELEASE` contains the files of a release that the next release has changed. Releases
/// before the first folder get the oldest files that are kept.
///
/// @param today the scenarios that are shipped now
public record FormerScenarios(Build build, ResourceLoader today) implements ResourceLoader {

    private static final ImmutableList<String> RELEASES =
            ImmutableList.of("0.9.0", "0.10.0", "0.11.0", "0.14.0", "0.15.0", "0.16.0", "0.22.0", "0.23.0");

    /// Whether the files of a build's release are kept.
    public static boolean areKept(Build build) {
        return !new Build(RELEASES.getFirst(), "").isLaterThan(build);
    }

    @Override
    public byte[] read(String name) throws IOException {
        for (String release : RELEASES) {
            URL file = FormerScenarios.class.getResource("former/" + release + "/" + name);
            if (file != null && !build.isLaterThan(new Build(release, ""))) {
                return Resources.toByteArray(file);
            }
        }
        return today.read(name);
    }
}
