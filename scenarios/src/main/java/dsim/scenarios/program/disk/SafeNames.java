package dsim.scenarios.program.disk;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The names on a [DurableDisk] that would survive a power loss, and the files to which they refer.
final class SafeNames {

    /// The folders with the program's files. The others, such as `etc`, belong to dsim.
    private static final ImmutableList<String> VIEWS = ImmutableList.of("work", "root");

    private final Path top;
    private final NavigableMap<Path, DiskEntry> safe = new TreeMap<>();
    private final Map<String, DurableFile> byInode = new HashMap<>();

    /// Each file, once for each of its safe names.
    private final Multiset<DurableFile> named = HashMultiset.create();

    /// The files that have lost a name during the present commit.
    private final List<DurableFile> unlinked = new ArrayList<>();

    SafeNames(Path top) {
        this.top = top;
    }

    NavigableMap<Path, DiskEntry> safe() {
        return safe;
    }

    /// The names that the program sees now.
    NavigableMap<Path, DiskEntry> present() throws IOException {
        NavigableMap<Path, DiskEntry> found = new TreeMap<>();
        for (String view : VIEWS) {
            list(top.resolve(view), found);
        }
        return found;
    }

    Collection<DurableFile> files() {
        return byInode.values();
    }

    Optional<DurableFile> file(String inode) {
        return Optional.ofNullable(byInode.get(inode));
    }

    /// Makes the present names safe, given that nothing but these paths has changed since the last commit.
    void commit(Iterable<ChangedPath> changes) throws IOException {
        if (safe.isEmpty()) {
            for (String view : VIEWS) {
                relist(top.resolve(view));
            }
            return;
        }
        for (ChangedPath change : changes) {
            if (VIEWS.stream().anyMatch(view -> change.path().startsWith(top.resolve(view)))) {
                update(change);
            }
        }
        forgetNameless();
    }

    /// Follows the path from the top, because the runtime may have replaced a link on the way by a directory.
    private void update(ChangedPath change) throws IOException {
        Path path = top;
        for (Path name : top.relativize(change.path())) {
            path = path.resolve(name);
            if (!(safe.get(path) instanceof DiskEntry.Directory && Files.isDirectory(path, NOFOLLOW_LINKS))) {
                relist(path);
                return;
            }
        }
        if (change.kind() == ChangedPath.Kind.MOVE) {
            relist(path);
        }
    }

    /// Replaces the safe names at and below a path by the present names.
    private void relist(Path path) throws IOException {
        Map<Path, DiskEntry> found = new HashMap<>();
        list(path, found);
        // Paths are ordered by their bytes, and no name comes before this one.
        Path firstChild = path.resolve("\1");
        List<Path> old = new ArrayList<>(List.of(path));
        for (Path next = safe.ceilingKey(firstChild);
                next != null && next.startsWith(path);
                next = safe.higherKey(next)) {
            old.add(next);
        }
        for (Path name : old) {
            if (safe.remove(name) instanceof DurableFile file) {
                named.remove(file);
                unlinked.add(file);
            }
        }
        safe.putAll(found);
        for (DiskEntry entry : found.values()) {
            if (entry instanceof DurableFile file) {
                named.add(file);
            }
        }
    }

    private void forgetNameless() {
        for (DurableFile file : unlinked) {
            if (!named.contains(file) && byInode.remove(file.inode, file)) {
                file.close();
            }
        }
        unlinked.clear();
    }

    private void list(Path path, Map<Path, DiskEntry> found) throws IOException {
        if (!Files.exists(path, NOFOLLOW_LINKS)) {
            return;
        }
        BasicFileAttributes status = Files.readAttributes(path, BasicFileAttributes.class, NOFOLLOW_LINKS);
        if (status.isSymbolicLink()) {
            found.put(path, new DiskEntry.Link(Files.readSymbolicLink(path)));
        } else if (status.isRegularFile()) {
            String inode = Long.toUnsignedString((Long) Files.getAttribute(path, "unix:ino"));
            if (!byInode.containsKey(inode)) {
                byInode.put(inode, new DurableFile(path, inode, top));
            }
            found.put(path, byInode.get(inode));
        } else if (status.isDirectory()) {
            found.put(path, new DiskEntry.Directory());
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    list(child, found);
                }
            }
        }
    }

    void clear() {
        byInode.values().forEach(DurableFile::close);
        byInode.clear();
        named.clear();
        safe.clear();
    }
}
