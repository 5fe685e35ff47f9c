package dsim.algorithms.torrent.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithm.Param;
import dsim.algorithm.ProgressListener;
import dsim.algorithm.Tool;
import dsim.algorithms.torrent.metainfo.Metainfo;
import dsim.algorithms.torrent.metainfo.TorrentFile;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Status;
import dsim.document.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/// `torrent-make`: writes a torrent file.
///
/// @param source is read completely
public record TorrentMake(
        @Param(value = "file or folder to be exchanged", position = 1, label = "FILE|DIR")
        String source,

        @Param(value = "URL of the tracker", byDefault = "http://127.0.0.1:6969/announce", label = "URL")
        String tracker,

        @Param(value = "the torrent file to be written", label = "FILE")
        String out) {

    public static Tool<TorrentMake> tool() {
        return new Tool<>(
                "torrent-make", "writes a torrent file for BitTorrent clients", TorrentMake.class, TorrentMake::run);
    }

    private Document run(Path directory, Tool.Output output, ProgressListener progress) throws IOException {
        Path content = directory.resolve(source);
        Optional<ByteString> made = TorrentFile.of(content, tracker, progress);
        if (made.isEmpty()) {
            return Document.of(out, Status.NONE, "", ImmutableList.of());
        }
        output.write(out, made.get().toByteArray());
        Metainfo metainfo = Metainfo.parse(made.get());
        Path parent = Path.of(source).getParent();
        Facts facts = Facts.of(
                "torrent",
                "",
                Facts.fact("info-hash", metainfo.torrent().infoHash()),
                Facts.fact("files", metainfo.files().size()),
                Facts.fact("size", new Value.Quantity(metainfo.torrent().length(), 0, "bytes")),
                Facts.fact("pieces", metainfo.torrent().pieces()),
                Facts.fact("piece-size", new Value.Quantity(metainfo.torrent().pieceLength(), 0, "bytes")));
        Command seed = new Command(
                ImmutableList.of("live", "torrent-seed", out, "--dir", parent == null ? "." : parent.toString()));
        return Document.of(out, Status.NONE, "", ImmutableList.of(facts)).withNext(ImmutableList.of(seed));
    }
}
