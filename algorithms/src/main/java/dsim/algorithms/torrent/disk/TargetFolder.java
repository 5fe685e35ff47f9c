package dsim.algorithms.torrent.disk;

import com.google.common.collect.ImmutableSet;
import dsim.algorithm.file.KeptCopy;
import dsim.algorithms.torrent.metainfo.Metainfo.FileEntry;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.text.Normalizer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/// Opens the files of a torrent below a folder, and keeps the most recently used ones open.
final class TargetFolder {

    private static final int OPEN_MAX = 64;

    private static final ImmutableSet<OpenOption> READING =
            ImmutableSet.of(StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
    private static final ImmutableSet<OpenOption> WRITING = ImmutableSet.of(
            StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE, LinkOption.NOFOLLOW_LINKS);

    /// Names that Windows takes for a drive, a stream, a device, or another name.
    private static final Pattern SPECIAL_ON_WINDOWS =
            Pattern.compile("(?i):|[. ]$|^(?:con|conin\\$|conout\\$|prn|aux|nul|(?:com|lpt)[0-9¹²³]) *(?:\\.|$)");

    private final Path root;
    private final boolean isWritable;

    /// The least recently used first.
    private final Map<FileEntry, FileChannel> open = new LinkedHashMap<>(16, 0.75f, true);

    /// The files that were opened, by their paths without regard to case and composition.
    private final Map<String, FileEntry> byFoldedPath = new HashMap<>();

    /// A folder.
    ///
    /// @param isWritable whether missing files are created
    /// @throws IOException if there is no such folder
    TargetFolder(Path folder, boolean isWritable) throws IOException {
        this.root = folder.toRealPath();
        this.isWritable = isWritable;
    }

    /// An open file.
    ///
    /// @throws java.nio.file.NoSuchFileException if it is missing and the folder is not writable
    /// @throws IOException also if a symbolic link is on its path, or this system cannot give the file its name
    FileChannel file(FileEntry entry) throws IOException {
        FileChannel known = open.get(entry);
        if (known != null) {
            return known;
        }
        if (open.size() == OPEN_MAX) {
            Iterator<FileChannel> channels = open.values().iterator();
            channels.next().close();
            channels.remove();
        }
        FileChannel channel = FileChannel.open(path(entry), isWritable ? WRITING : READING);
        open.put(entry, channel);
        requireOwnFile(entry);
        return channel;
    }

    boolean isWritable() {
        return isWritable;
    }

    KeptCopy copy(FileEntry entry) throws IOException {
        return KeptCopy.of(path(entry));
    }

    void delete(FileEntry entry) throws IOException {
        FileChannel channel = open.remove(entry);
        if (channel != null) {
            channel.close();
        }
        Files.deleteIfExists(path(entry));
    }

    /// The path of a file. Symbolic links are not followed, since they could lead out of the folder.
    private Path path(FileEntry entry) throws IOException {
        Path path = root;
        for (String folder : entry.path().subList(0, entry.path().size() - 1)) {
            path = child(path, folder);
            if (isWritable && Files.notExists(path, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(path);
            }
            if (Files.exists(path, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                throw new FileSystemException(path.toString(), null, "not a folder");
            }
        }
        return child(path, entry.path().getLast());
    }

    private static Path child(Path folder, String name) throws FileSystemException {
        boolean isSpecial = folder.getFileSystem().getSeparator().equals("\\")
                && SPECIAL_ON_WINDOWS.matcher(name).find();
        if (isSpecial || !folder.equals(folder.resolve(name).normalize().getParent())) {
            throw new FileSystemException(name, null, "not a file name on this system");
        }
        return folder.resolve(name);
    }

    /// On Windows and macOS, paths that differ can be one file.
    private void requireOwnFile(FileEntry entry) throws IOException {
        String folded =
                Normalizer.normalize(entry.toString(), Normalizer.Form.NFD).toUpperCase(Locale.ROOT);
        FileEntry other = byFoldedPath.putIfAbsent(folded, entry);
        if (isWritable && other != null && !other.equals(entry) && Files.isSameFile(path(other), path(entry))) {
            throw new FileSystemException(entry.toString(), null, "the same file as " + other + " on this system");
        }
    }
}
