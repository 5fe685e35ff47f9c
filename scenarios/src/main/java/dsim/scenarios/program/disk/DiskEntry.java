package dsim.scenarios.program.disk;

import java.nio.file.Path;

/// The thing that a name on a node's disk refers to.
sealed interface DiskEntry permits DurableFile, DiskEntry.Directory, DiskEntry.Link {

    record Directory() implements DiskEntry {}

    /// A symbolic link, usually to a file or directory of the user. A power loss never follows it.
    record Link(Path target) implements DiskEntry {}
}
