package dsim.scenarios.cli.newproject;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.io.Resources;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import java.util.stream.Stream;

/// The directory that `new` writes. Its files are written to a draft beside it, so a failure leaves none of them.
record NewDirectory(Console console, Path name) {

    /// Writes the files of a directory.
    interface Content {
        void writeTo(Path directory) throws IOException;
    }

    /// Creates the directory.
    ///
    /// @throws UsageException if it exists or cannot be written
    void create(Content content) {
        if (Files.exists(path(), LinkOption.NOFOLLOW_LINKS)) {
            throw new UsageException("'" + name + "' already exists: remove it, or choose another name");
        }
        write(content, "created");
    }

    /// Creates the directory, or adds to it. Files of the same name are replaced.
    ///
    /// @throws UsageException if it cannot be written
    void update(Content content) {
        write(content, "written");
    }

    /// The text of a resource of this package.
    static String template(String resource) throws IOException {
        return Resources.toString(Resources.getResource(NewDirectory.class, resource), StandardCharsets.UTF_8);
    }

    private Path path() {
        return console.directory().resolve(name).toAbsolutePath();
    }

    private void write(Content content, String verb) {
        Path draft = path().resolveSibling(".dsim-new-" + UUID.randomUUID());
        String failure = "'" + name + "' cannot be " + verb + ": ";
        Path parent = draft.getParent();
        if (parent == null || !Files.isDirectory(parent)) {
            throw new UsageException(failure + "no such directory '" + parent + "'");
        }
        try {
            try {
                content.writeTo(Files.createDirectory(draft));
                move(draft, path());
            } finally {
                delete(draft);
            }
        } catch (IOException e) {
            throw new UsageException(failure + IoErrors.of(e).replace(draft.toString(), name.toString()));
        }
    }

    private static void move(Path draft, Path target) throws IOException {
        if (Files.isDirectory(draft) && Files.isDirectory(target)) {
            try (Stream<Path> entries = Files.list(draft)) {
                for (Path entry : entries.toList()) {
                    move(entry, target.resolve(entry.getFileName()));
                }
            }
        } else if (Files.isDirectory(draft)) {
            Files.move(draft, target);
        } else {
            Files.move(draft, target, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    private static void delete(Path draft) throws IOException {
        if (Files.exists(draft)) {
            MoreFiles.deleteRecursively(draft, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }
}
