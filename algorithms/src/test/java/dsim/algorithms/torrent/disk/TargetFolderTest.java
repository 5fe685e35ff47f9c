package dsim.algorithms.torrent.disk;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import dsim.algorithms.torrent.metainfo.Metainfo.FileEntry;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The path rules of other systems, as Jimfs has them.
class TargetFolderTest {
    private static FileEntry entry(String... path) {
        return new FileEntry(ImmutableList.copyOf(path), 1, false);
    }

    private static TargetFolder folder(FileSystem system) throws IOException {
        return new TargetFolder(Files.createDirectory(system.getPath("out")), true);
    }

    @ParameterizedTest
    @ValueSource(strings = {"D:x", "a:stream", ".. ", "a.", "NUL", "com1.txt"})
    void refusesNamesThatWindowsReadsOtherwise(String name) throws IOException {
        try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows());
                FileSystem unix = Jimfs.newFileSystem(Configuration.unix())) {
            TargetFolder folder = folder(windows);

            assertThrows(FileSystemException.class, () -> folder.file(entry(name)));
            assertThrows(FileSystemException.class, () -> folder.file(entry(name, "x")));
            assertTrue(folder.file(entry("console", "null.txt")).isOpen());
            assertTrue(folder(unix).file(entry(name)).isOpen());
        }
    }

    @Test
    void hasNoEntryForTheParentOnADrive() {
        assertThrows(IllegalArgumentException.class, () -> entry("C:..", "x"));
    }

    @ParameterizedTest
    @CsvSource({"Readme, README", "é, e\u0301"})
    void refusesTwoNamesOfOneFile(String first, String second) throws IOException {
        try (FileSystem mac = Jimfs.newFileSystem(Configuration.osX());
                FileSystem unix = Jimfs.newFileSystem(Configuration.unix())) {
            TargetFolder folding = folder(mac);
            TargetFolder exact = folder(unix);
            folding.file(entry(first));
            exact.file(entry(first));

            assertThrows(FileSystemException.class, () -> folding.file(entry(second)));
            assertTrue(exact.file(entry(second)).isOpen());
        }
    }
}
