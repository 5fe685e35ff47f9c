package dsim.scenarios.workspace;

import com.google.common.base.Strings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/// Formats the reasons of I/O errors for users.
public final class IoErrors {

    private IoErrors() {}

    /// The reason of the underlying exception, as the end of a sentence.
    public static String of(UncheckedIOException e) {
        return e.getCause() == null ? String.valueOf(e.getMessage()) : of(e.getCause());
    }

    /// The reason, as the end of a sentence.
    public static String of(IOException e) {
        if (e instanceof AccessDeniedException denied) {
            return "'" + denied.getFile() + "': permission denied";
        } else if (e instanceof NoSuchFileException missing) {
            return "'" + missing.getFile() + "' does not exist";
        } else if (e instanceof NotDirectoryException file) {
            return "'" + file.getFile() + "' is not a directory";
        } else if (e instanceof FileAlreadyExistsException there) {
            return "'" + there.getFile() + "' already exists";
        } else if (e instanceof FileSystemException failure && failure.getReason() != null) {
            return "'" + failure.getFile() + "': " + failure.getReason();
        }
        String message = Strings.nullToEmpty(e.getMessage());
        return message.isEmpty() ? e.getClass().getSimpleName() : message;
    }
}
