package dsim.algorithms.torrent.live;

import com.google.common.base.Splitter;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.Torrent;
import dsim.algorithms.torrent.protocol.TrackerUrl;
import java.util.List;

/// The parts of a torrent file that a peer needs. Written as info-hash, size, piece size and URL, such as
/// `0fcecd584398809e723082fc7f2bdece189570f3 20 16384 http://127.0.0.1:6969/announce`.
///
/// @param tracker where peers are announced
record TorrentSource(Torrent torrent, TrackerUrl tracker) {

    /// Reads the notation above.
    ///
    /// @throws IllegalArgumentException if the text is not of that form
    public static TorrentSource parse(String text) {
        List<String> words = Splitter.on(' ').splitToList(text);
        if (words.size() != 4) {
            throw new IllegalArgumentException(
                    "expected info-hash, size, piece size and tracker, found '" + text + "'");
        }
        return new TorrentSource(
                new Torrent(
                        ByteString.ofHex(words.get(0)), Long.parseLong(words.get(1)), Integer.parseInt(words.get(2))),
                TrackerUrl.parse(words.get(3)));
    }

    @Override
    public String toString() {
        return torrent.infoHash() + " " + torrent.length() + " " + torrent.pieceLength() + " " + tracker;
    }
}
