package dsim.scenarios.cli.output;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.UUID;

/// The next content of a file, which waits under a temporary name until it replaces the file atomically.
///
/// @param target the real path of the file, which need not exist
record PendingFile(Path target, Path temporary) {

    /// The limit of Linux.
    private static final int LINKS_MAX = 40;

    /// Follows symbolic links, also to a file that is still missing.
    static PendingFile of(Path file) throws IOException {
        Path end = file.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(end); links++) {
            if (links == LINKS_MAX) {
                throw new FileSystemException(file.toString(), null, "too many levels of symbolic links");
            }
            end = end.resolveSibling(Files.readSymbolicLink(end));
        }
        Path folder = end.resolveSibling("").toRealPath();
        return new PendingFile(
                folder.resolve(String.valueOf(end.getFileName())),
                folder.resolve(".dsim-" + UUID.randomUUID() + ".half"));
    }

    /// Writes the temporary file. It gets the permissions of the target before it gets any content.
    void write(ByteSource content) throws IOException {
        try (OutputStream out = Files.newOutputStream(temporary)) {
            PosixFileAttributeView access = Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
            if (access != null && Files.exists(target)) {
                inherit(access, Files.readAttributes(target, PosixFileAttributes.class));
            }
            content.copyTo(out);
        }
    }

    private static void inherit(PosixFileAttributeView access, PosixFileAttributes before) throws IOException {
        try {
            access.setPermissions(before.permissions());
            access.setGroup(before.group());
            access.setOwner(before.owner());
        } catch (FileSystemException _) {
            // Some file systems have no permissions, and only root may give a file away.
        }
    }

    void publish() throws IOException {
        Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    void discard() {
        temporary.toFile().delete();
    }
}
