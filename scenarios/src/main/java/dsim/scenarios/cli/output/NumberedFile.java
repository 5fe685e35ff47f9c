package dsim.scenarios.cli.output;

import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A scenario file that a search names itself: the first of `NAME.yaml`, `NAME-2.yaml`, ... that is free or already
/// contains the same scenario. It replaces no other file, even if several searches run in one directory at once.
///
/// A search goes on if the file cannot be written. [#report] throws the error, so call it after printing the result.
public final class NumberedFile {

    /// Keeps other searches from taking a file for their own result while it may still change.
    private static final String UNFINISHED = "# The search that writes this file has not finished.\n";

    private final Console console;
    private final String firstStem;
    private int number = 1;
    private boolean isReserved;
    private boolean isNew = true;
    private Optional<IOException> error = Optional.empty();

    /// Reserves a free name. The stem is the name without `.yaml`.
    public NumberedFile(Console console, String stem) {
        this.console = console;
        this.firstStem = stem;
        while (!isReserved && error.isEmpty()) {
            try {
                Files.createFile(path(number));
                isReserved = true;
            } catch (FileAlreadyExistsException _) {
                number++;
            } catch (IOException e) {
                error = Optional.of(e);
            }
        }
    }

    /// Saves the best scenario so far, in case the process is killed.
    public void update(String scenario) {
        store(UNFINISHED + scenario);
    }

    /// Saves the final scenario. The name changes if an earlier file has the same content.
    public void finish(String scenario) {
        for (int earlier = 1; earlier < number; earlier++) {
            if (contains(path(earlier), scenario)) {
                release();
                number = earlier;
                isNew = false;
                error = Optional.empty();
                return;
            }
        }
        store(scenario);
        if (error.isPresent() && path(number).toFile().length() == 0) {
            release();
        }
    }

    private void release() {
        if (isReserved) {
            path(number).toFile().delete();
            isReserved = false;
        }
    }

    private static boolean contains(Path file, String scenario) {
        try {
            return Files.isRegularFile(file) && MoreFiles.asByteSource(file).contentEquals(bytes(scenario));
        } catch (IOException _) {
            return false;
        }
    }

    private static ByteSource bytes(String text) {
        return ByteSource.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    private void store(String text) {
        if (!isReserved) {
            return;
        }
        try {
            PendingFile next = PendingFile.of(path(number));
            try {
                next.write(bytes(text));
                next.publish();
                error = Optional.empty();
            } finally {
                next.discard();
            }
        } catch (IOException e) {
            error = Optional.of(e);
        }
    }

    /// Whether the latest scenario is on the disk.
    public boolean isWritten() {
        return error.isEmpty();
    }

    /// Tells the user about the finished file.
    ///
    /// @throws UsageException if it could not be written
    public void report() {
        if (error.isPresent()) {
            throw new UsageException("'" + this + "' could not be written: " + IoErrors.of(error.get()));
        }
        console.report(this + (isNew ? " written" : " is unchanged"));
    }

    /// The name without `.yaml`, for the files that belong to this one.
    public String stem() {
        return stem(number);
    }

    private String stem(int position) {
        return position == 1 ? firstStem : firstStem + "-" + position;
    }

    private Path path(int position) {
        return console.directory().resolve(stem(position) + ".yaml");
    }

    @Override
    public String toString() {
        return stem() + ".yaml";
    }
}
