package dsim.algorithms.torrent.live;

import dsim.actor.ByteString;
import dsim.actor.Storage;
import dsim.algorithm.Param;
import dsim.algorithms.torrent.disk.PieceFiles;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.protocol.StorageMessage.Open;
import dsim.algorithms.torrent.protocol.StorageMessage.Opened;
import dsim.algorithms.torrent.protocol.TorrentMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Optional;

/// The arguments of the commands that exchange the files of a torrent.
final class TorrentOptions {

    record Fetch(
            @Param(value = "the torrent file", position = 1, file = true, label = "TORRENT")
            ByteString torrent,

            @Param(value = "folder for the files", label = "DIR")
            String out,

            @Param(value = "the tracker (default: those of the torrent)", label = "HOST:PORT|URL")
            Optional<String> tracker) {

        Trackers trackers() {
            return Trackers.of(Metainfo.parse(torrent), tracker);
        }

        String scenario() {
            return TorrentOptions.scenario(Metainfo.parse(torrent), trackers());
        }

        String place() {
            return TorrentOptions.place(torrent, out);
        }

        Storage<TorrentMessage> storage(Path directory) {
            try {
                Path folder = Files.createDirectories(directory.resolve(out));
                return PieceFiles.writing(Metainfo.parse(torrent), folder);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    record Seed(
            @Param(value = "the torrent file", position = 1, file = true, label = "TORRENT")
            ByteString torrent,

            @Param(value = "folder that contains the files", label = "DIR")
            String dir,

            @Param(value = "the tracker (default: those of the torrent)", label = "HOST:PORT|URL")
            Optional<String> tracker) {

        Trackers trackers() {
            return Trackers.of(Metainfo.parse(torrent), tracker);
        }

        String scenario() {
            return TorrentOptions.scenario(Metainfo.parse(torrent), trackers());
        }

        String place() {
            return TorrentOptions.place(torrent, dir);
        }

        Storage<TorrentMessage> storage(Path directory) {
            Metainfo metainfo = Metainfo.parse(torrent);
            try {
                PieceFiles files = PieceFiles.reading(metainfo, directory.resolve(dir));
                Opened opened = (Opened) files.handle(new Open()).orElseThrow();
                int valid = BitSet.valueOf(opened.bits().toByteArray()).cardinality();
                if (valid < metainfo.torrent().pieces()) {
                    throw new IllegalArgumentException("'" + dir + "' has " + valid + " of "
                            + metainfo.torrent().pieces() + " pieces of '" + metainfo.name()
                            + "': fetch the others first");
                }
                return files;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private TorrentOptions() {}

    private static String scenario(Metainfo metainfo, Trackers trackers) {
        return "nodes: {peer: {run: torrent-client, params: {torrent: "
                + quoted(new TorrentSource(metainfo.torrent(), trackers.first())) + ", tracker: "
                + quoted(trackers.first().address()) + ", trackers: "
                + trackers.tiers().stream().map(TorrentOptions::quoted).toList() + "}}}";
    }

    private static String place(ByteString torrent, String folder) {
        return "'" + Metainfo.parse(torrent).name() + "' in the folder '" + folder + "'";
    }

    private static String quoted(Object value) {
        return "'" + value.toString().replace("'", "''") + "'";
    }
}
