package dsim.algorithms.torrent.metainfo;

import static dsim.algorithms.torrent.metainfo.SampleTorrent.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.Torrent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MetainfoTest {

    private static final String TRACKER = "http://127.0.0.1:6969/announce";

    @TempDir
    private Path folder = Path.of("");

    @Test
    void hasTheInfoHashThatOtherClientsCompute() {
        Metainfo metainfo = Metainfo.parse(SampleTorrent.file(TRACKER));

        assertEquals(new Torrent(ByteString.ofHex(SampleTorrent.INFO_HASH), 5_000_000, 1 << 18), metainfo.torrent());
        assertEquals(ImmutableList.of(ImmutableList.of(TRACKER)), metainfo.trackers());
        assertEquals(
                "[swarm/a.bin, swarm/sub/b.bin, swarm/c.bin]", metainfo.files().toString());
    }

    @Test
    void isCreatedFromAFileAsByOtherClients() throws IOException {
        Path file = folder.resolve("tiny.txt");
        Files.writeString(file, "hello, little swarm\n");

        ByteString made = TorrentFile.of(file, "udp://127.0.0.1:6969/announce", share -> true)
                .orElseThrow();

        String expected = "d8:announce29:udp://127.0.0.1:6969/announce4:infod6:lengthi20e4:name8:tiny.txt"
                + "12:piece lengthi16384e6:pieces20:";
        assertEquals(hex(expected) + "30d64dc2859a59e2e67ef6f3e2e021e9ed48f227" + hex("ee"), made.toHex());
        assertEquals(
                "0fcecd584398809e723082fc7f2bdece189570f3",
                Metainfo.parse(made).torrent().infoHash().toHex());
    }

    private static String hex(String ascii) {
        return ByteString.of(ascii.getBytes(StandardCharsets.US_ASCII)).toHex();
    }

    @Test
    void isCreatedFromAFolder() throws IOException {
        SampleTorrent.write(folder);
        Files.createSymbolicLink(folder.resolve("swarm/link"), Path.of("a.bin"));

        Metainfo made = Metainfo.parse(
                TorrentFile.of(folder.resolve("swarm"), TRACKER, share -> true).orElseThrow());

        assertEquals("[swarm/a.bin, swarm/c.bin, swarm/sub/b.bin]", made.files().toString());
        assertEquals(306, made.torrent().pieces());
    }

    @ParameterizedTest
    @ValueSource(strings = {"..", ".", "", "a/b", "/etc", "a\\b", "a\0b"})
    void refusesPathsThatLeaveTheFolder(String part) {
        ByteString file = SampleTorrent.file(TRACKER, entry(5_000_000, "sub", part));

        assertThrows(IllegalArgumentException.class, () -> Metainfo.parse(file));
    }

    @Test
    void refusesAmbiguousPathsAndWrongSizes() {
        for (ByteString file : ImmutableList.of(
                SampleTorrent.file(TRACKER, entry(2_500_000, "a"), entry(2_500_000, "a")),
                SampleTorrent.file(TRACKER, entry(2_500_000, "a"), entry(2_500_000, "a", "b")),
                SampleTorrent.file(TRACKER, entry(5_000_000)),
                SampleTorrent.file(TRACKER, entry(6_000_000, "a")),
                SampleTorrent.file(TRACKER, entry(-1, "a"), entry(5_000_001, "b")),
                SampleTorrent.file(TRACKER, entry(Long.MAX_VALUE, "a"), entry(Long.MAX_VALUE, "b")),
                SampleTorrent.file(TRACKER, new Dictionary[0]))) {
            assertThrows(IllegalArgumentException.class, () -> Metainfo.parse(file), file::toHex);
        }
    }

    @Test
    void hasItsTrackersInTiersAndNoLinks() {
        String file = "d8:announce1:c13:announce-listll1:a1:belel1:aee4:infod5:filesld6:lengthi1e4:pathl1:xee"
                + "d4:attr1:l4:pathl1:ye12:symlink pathl1:xeee4:name1:n12:piece lengthi1e6:pieces20:" + "h".repeat(20)
                + "ee";

        Metainfo metainfo = Metainfo.parse(ByteString.of(file.getBytes(StandardCharsets.US_ASCII)));

        assertEquals(List.of(List.of("a", "b")), metainfo.trackers());
        assertEquals("[n/x]", metainfo.files().toString());
        assertEquals(List.of("symbolic links"), metainfo.ignored());
    }

    /** BEP 3 demands the hash of the bytes as they are in the file. The expected hash comes from sha1sum. */
    @ParameterizedTest
    @ValueSource(strings = {"d4:info%se", "d4:info%se\n", "d4:info%s7:comment0:e\r\n", "d1:xd4:infodee4:info%se"})
    void hashesUnsortedKeysAsTheyWereWritten(String file) {
        String info = "d4:name1:a6:lengthi20e12:piece lengthi16384e6:pieces20:01234567890123456789e";

        Metainfo read = Metainfo.parse(ByteString.ofHex(hex(file.replace("%s", info))));

        assertEquals(
                new Torrent(ByteString.ofHex("131a1e8ea5eb6233b9277f217eaaf0d57b263b47"), 20, 16384), read.torrent());
    }
}
