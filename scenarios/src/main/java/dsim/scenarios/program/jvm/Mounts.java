package dsim.scenarios.program.jvm;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/// Gives the entries of a class path the same paths on each machine, such as `/dsim/project/lib/raft.jar`. Programs
/// print and hash the URLs of their resources. The disk of the node translates the paths back.
final class Mounts {

    static final String HOME = "/dsim/home";

    private final Path folder;

    /// The path in the node, by the real directory.
    private final Map<Path, String> points = new LinkedHashMap<>();

    Mounts(Path folder) {
        this.folder = folder;
        points.put(folder, "/dsim/project");
    }

    /// The path under which a node finds a jar or a directory.
    String add(Path entry, boolean isOfUser) {
        Path directory = Files.isDirectory(entry) ? entry : requireNonNull(entry.getParent());
        Path root = isOfUser && entry.startsWith(folder) ? folder : directory;
        points.putIfAbsent(root, "/dsim/" + points.size());
        return Path.of(requireNonNull(points.get(root)))
                .resolve(root.relativize(entry))
                .toString();
    }

    /// Pairs of a path in the node and its real directory.
    ImmutableList<String> pairs() {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        words.add(HOME, Cache.USER_HOME);
        points.forEach((real, point) -> words.add(point, real.toString()));
        return words.build();
    }
}
