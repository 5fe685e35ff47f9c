package dsim.algorithm.file;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/// The copy of a file that is about to be replaced, such as `prices-old1.csv`.
///
/// @param isNew false if an earlier command had already kept the same content
public record KeptCopy(Path original, Path path, boolean isNew) {

    /// Copies a file to the first free name, unless an earlier copy has the same content.
    public static KeptCopy of(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        int dot = name.lastIndexOf('.') > 0 ? name.lastIndexOf('.') : name.length();
        for (int number = 1; ; number++) {
            Path copy = file.resolveSibling(name.substring(0, dot) + "-old" + number + name.substring(dot));
            try {
                if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
                    return new KeptCopy(file, Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES), true);
                } else if (Files.isRegularFile(copy, LinkOption.NOFOLLOW_LINKS)
                        && Files.isReadable(copy)
                        && Files.mismatch(copy, file) < 0) {
                    return new KeptCopy(file, copy, false);
                }
            } catch (FileAlreadyExistsException _) {
                // another command has just taken the name
            }
        }
    }

    /// Removes a new copy if the original has the same content again, and returns whether the copy was needless.
    public boolean discardIfNeedless() {
        try {
            return Files.mismatch(path, original) < 0 && (!isNew || Files.deleteIfExists(path));
        } catch (IOException _) {
            return false; // a needless copy does no harm
        }
    }
}
