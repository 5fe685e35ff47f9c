package dsim.algorithms.torrent.disk;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A download copies exactly the files that contain a user's bytes. A storage that is never used again stands for a
/// killed process.
class ExistingFilesTest {

    private static final Metainfo METAINFO = Metainfo.parse(SampleTorrent.file("http://127.0.0.1/"));
    private static final Torrent TORRENT = METAINFO.torrent();

    @TempDir
    private Path target;

    private final List<WriteBlock> blocks = new ArrayList<>();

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
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void aKilledDownloadResumesWithoutACopy(int seed) throws IOException {
        Random random = new Random(seed);

        assertEquals(List.of(), download(random, random.nextInt(blocks.size())));
        assertEquals(List.of(), download(random, random.nextInt(blocks.size())));
        assertEquals(List.of(), download(random, blocks.size()));

        assertTrue(SampleTorrent.isIn(target));
        assertArrayEquals(new String[] {"swarm"}, target.toFile().list());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void anEditedByteSurvivesInAFinishedOrUnfinishedDownload(int seed) throws IOException {
        Random random = new Random(seed);
        download(random, blocks.size() / seed);
        Path file = target.resolve("swarm/sub/b.bin");
        byte[] edited = Files.readAllBytes(file);
        edited[random.nextInt(edited.length)] ^= 1;
        Files.write(file, edited);

        download(random, blocks.size());

        assertArrayEquals(edited, Files.readAllBytes(file.resolveSibling("b-old1.bin")));
        assertTrue(SampleTorrent.isIn(target));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000_000})
    void anotherFileIsCopiedOnceWhenTheFirstBlockArrives(int lines) throws IOException {
        Random random = new Random(lines);
        String mine = "my work\n".repeat(lines);
        Path file =
                Files.writeString(Files.createDirectory(target.resolve("swarm")).resolve("c.bin"), mine);

        assertEquals(List.of(), download(random, 0));
        assertEquals(mine, Files.readString(file));
        assertEquals(1, download(random, 50).size());
        assertEquals(List.of(), download(random, blocks.size()));

        assertEquals(mine, Files.readString(file.resolveSibling("c-old1.bin")));
        assertTrue(SampleTorrent.isIn(target));
    }

    /// Stores a number of random blocks, and returns the copies that were made.
    private List<KeptCopy> download(Random random, int count) throws IOException {
        PieceFiles files = PieceFiles.writing(METAINFO, target);
        files.handle(new Open());
        Collections.shuffle(blocks, random);
        blocks.subList(0, count).forEach(files::handle);
        return files.copies();
    }
}
