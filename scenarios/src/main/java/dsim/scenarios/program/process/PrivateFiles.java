package dsim.scenarios.program.process;

import dsim.scenarios.program.ProgramSettings;
import java.io.File;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Finds the files that programs would share on one machine, but of which each node has a private copy.
final class PrivateFiles {

    private static final int PATHS_MAX = 10_000;

    private record Copy(ProgramNode writer, File real) {}

    /// For each absolute path that programs have changed, the copies by the names of their nodes.
    private final Map<String, Map<String, Copy>> copies = new HashMap<>();

    void onChange(ProgramNode node, String path, String realPath) {
        if (copies.size() < PATHS_MAX || copies.containsKey(path)) {
            copies.computeIfAbsent(path, _ -> new LinkedHashMap<>())
                    .put(node.name(), new Copy(node, new File(realPath)));
        }
    }

    /// Whether another node has written a file at this path, on a disk that the reader cannot see.
    boolean isHiddenFrom(ProgramNode reader, String path) {
        Map<String, Copy> written = copies.get(path);
        return written != null
                && written.values().stream().anyMatch(copy -> !haveOneDisk(reader, copy.writer) && copy.real.isFile());
    }

    private static boolean haveOneDisk(ProgramNode one, ProgramNode other) {
        return one.name().equals(other.name())
                || (one.config().disk() == ProgramSettings.Disk.SHARED
                        && other.config().disk() == ProgramSettings.Disk.SHARED);
    }
}
