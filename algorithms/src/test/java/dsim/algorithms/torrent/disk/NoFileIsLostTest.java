package dsim.algorithms.torrent.disk;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dsim.algorithm.file.KeptCopy;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.metainfo.SampleTorrent;
import dsim.algorithms.torrent.protocol.StorageMessage.BlockRead;
import dsim.algorithms.torrent.protocol.StorageMessage.Open;
import dsim.algorithms.torrent.protocol.StorageMessage.ReadBlock;
import dsim.algorithms.torrent.protocol.StorageMessage.WriteBlock;
import dsim.algorithms.torrent.protocol.Torrent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// However a user stops a download, edits or restores files, and resumes, each of the user's files survives in place or
/// as a copy.
class NoFileIsLostTest {

    private static final Metainfo METAINFO = Metainfo.parse(SampleTorrent.file("http://127.0.0.1/"));
    private static final Torrent TORRENT = METAINFO.torrent();

    @TempDir
    private Path target;

    private final List<WriteBlock> blocks = new ArrayList<>();
    private final List<KeptCopy> copies = new ArrayList<>();

    @BeforeEach
    void readBlocks(@TempDir Path source) throws IOException {
        SampleTorrent.write(source);
        PieceFiles seed = PieceFiles.reading(METAINFO, source);
        for (int piece = 0; piece < TORRENT.pieces(); piece++) {
            for (int begin = 0; begin < TORRENT.lengthOf(piece); begin += Torrent.BLOCK_LENGTH) {
                int length = Math.min(Torrent.BLOCK_LENGTH, TORRENT.lengthOf(piece) - begin);
                BlockRead read = (BlockRead)
                        seed.handle(new ReadBlock(piece, begin, length)).orElseThrow();
                blocks.add(new WriteBlock(piece, begin, read.block()));
            }
        }
        download(0);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6})
    @Tag("proof")
    void inAnySequence(int seed) throws IOException {
        Random random = new Random(seed);
        Set<HashCode> mine = new HashSet<>();
        for (int step = 0; step < 12; step++) {
            int choice = random.nextInt(3);
            if (choice == 0) {
                Path file = file(random.nextInt(METAINFO.files().size()));
                byte[] work = new byte[1 + random.nextInt(3 * Torrent.BLOCK_LENGTH)];
                random.nextBytes(work);
                mine.remove(hash(file));
                mine.add(hash(Files.write(file, work)));
            } else if (choice == 1 && !copies.isEmpty()) {
                KeptCopy copy = copies.remove(random.nextInt(copies.size()));
                mine.remove(hash(copy.original()));
                Files.move(copy.path(), copy.original(), StandardCopyOption.REPLACE_EXISTING);
            } else {
                Collections.shuffle(blocks, random);
                download(random.nextInt(20));
            }
        }

        download(blocks.size());

        try (Stream<Path> all = Files.walk(target)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                mine.remove(hash(file));
            }
        }
        assertEquals(Set.of(), mine);
        assertTrue(SampleTorrent.isIn(target));
    }

    /// Release 0.11.0 also noted a user's blocks, although it may have discarded their copy.
    @Test
    void evenIfAnEarlierReleaseBeganTheDownload() throws IOException {
        String mine = "x".repeat(Torrent.BLOCK_LENGTH);
        byte[] block = Files.readAllBytes(Files.writeString(file(0), mine));
        Files.write(
                target.resolve(".dsim-" + TORRENT.infoHash().toHex() + ".unfinished"),
                Hashing.farmHashFingerprint64().hashBytes(block).asBytes());

        download(blocks.size());

        assertEquals(1, copies.size());
        assertEquals(mine, Files.readString(copies.getFirst().path()));
    }

    private Path file(int index) {
        return target.resolve(String.join("/", METAINFO.files().get(index).path()));
    }

    private static HashCode hash(Path file) throws IOException {
        return Hashing.crc32().hashBytes(Files.readAllBytes(file));
    }

    /// Stores the first blocks, and then discards needless copies, as the command does.
    private void download(int count) throws IOException {
        PieceFiles files = PieceFiles.writing(METAINFO, target);
        files.handle(new Open());
        blocks.subList(0, count).forEach(files::handle);
        files.copies().stream()
                .filter(copy -> !copy.discardIfNeedless() && copy.isNew())
                .forEach(copies::add);
    }
}
