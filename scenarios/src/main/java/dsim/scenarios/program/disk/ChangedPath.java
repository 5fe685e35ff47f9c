package dsim.scenarios.program.disk;

import java.net.URI;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/// A real path that a program is about to change. The runtimes announce these paths, so that a sync need not list the
/// whole disk.
public record ChangedPath(Kind kind, Path path) {

    enum Kind {
        /// The path may be created or removed.
        ENTRY,
        /// The path is the source or the target of a renaming, which also changes all paths below it.
        MOVE,
        /// SQLite may create or remove the path at any time from now on.
        DATABASE
    }

    /// Reads the kind and the bytes of the absolute path. A URI can carry bytes that are no characters in dsim's
    /// locale.
    public static ChangedPath parse(List<String> words) {
        byte[] bytes = HexFormat.of().parseHex(words.get(1));
        String escaped = HexFormat.of().withPrefix("%").formatHex(bytes).replace("%2f", "/");
        return new ChangedPath(Kind.valueOf(words.get(0)), Path.of(URI.create("file://" + escaped)));
    }
}
