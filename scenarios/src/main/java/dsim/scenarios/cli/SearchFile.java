package dsim.scenarios.cli;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.IoErrors;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.ResultFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A file whose name a search chooses, such as {@code hunt-chaos-32.yaml}. Scripts rely on this name, so it always gets the latest result.
 * But the user may have edited an earlier file of that name, or may still need it. The earlier content is therefore kept in a copy, such as
 * {@code hunt-chaos-32-old1.yaml}.
 */
final class SearchFile {

    private final Console console;
    private final ResultFile file;
    private final Path path;
    private Optional<Path> copy = Optional.empty();

    private SearchFile(Console console, String name) {
        this.console = console;
        this.file = ResultFile.at(console, Path.of(name));
        this.path = console.directory().resolve(name);
    }

    /** Writes a file whose content is final. */
    static void write(Console console, String name, String content) {
        begin(console, name, content).finish();
    }

    /** Writes the first version of a file. Call {@link #finish} after the last {@link #update}. */
    static SearchFile begin(Console console, String name, String content) {
        SearchFile begun = new SearchFile(console, name);
        if (Files.isRegularFile(begun.path)) {
            begun.copyEarlierContent();
        }
        begun.file.write(content);
        return begun;
    }

    private void copyEarlierContent() {
        int number = 1;
        while (Files.exists(pathOfCopy(number), LinkOption.NOFOLLOW_LINKS)) {
            number++;
        }
        try {
            copy = Optional.of(Files.copy(path, pathOfCopy(number)));
        } catch (IOException e) {
            throw new UsageException(
                    "'" + file + "' is not replaced, because no copy of it could be kept: " + IoErrors.of(e));
        }
    }

    private Path pathOfCopy(int number) {
        String name = file.toString();
        int dot = name.lastIndexOf('.');
        return console.directory().resolve(name.substring(0, dot) + "-old" + number + name.substring(dot));
    }

    void update(String content) {
        file.update(content);
    }

    /** Tells the user about the copy, or deletes the copy if the search has arrived at the same content again. */
    void finish() {
        if (copy.isPresent() && !deleteIfSame(copy.get())) {
            console.report("the earlier " + file + " is kept as " + copy.get().getFileName());
        }
    }

    private boolean deleteIfSame(Path earlier) {
        try {
            return Files.mismatch(earlier, path) < 0 && Files.deleteIfExists(earlier);
        } catch (IOException e) {
            return false; // a needless copy does no harm
        }
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
