package dsim.algorithms.torrent.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.codec.Appended;
import dsim.trace.Bookkeeping;
import java.time.Duration;
import java.util.List;

/// Messages between a peer and its tracker. The tracker closes the connection after its answer, as a server of HTTP 1.0
/// does.
public sealed interface TrackerMessage extends TorrentMessage {

    /// Why a peer announces itself.
    enum Event {
        /// The tracker's interval has passed.
        NONE,
        STARTED,
        /// The peer has received the last piece.
        COMPLETED,
        STOPPED
    }

    /// A peer announces itself, and asks for other peers.
    ///
    /// @param port where the peer listens
    /// @param uploaded bytes sent to peers
    /// @param downloaded bytes received from peers
    /// @param left bytes that the peer needs; 0 for a seed
    /// @param wanted the number of peers that it asks for
    record Announce(
            ByteString infoHash,
            ByteString peerId,
            int port,
            long uploaded,
            long downloaded,
            long left,
            Event event,
            int wanted)
            implements TrackerMessage, Bookkeeping {

        @Override
        public List<String> bookkeepingFields() {
            return List.of("infoHash", "peerId", "port", "wanted");
        }

        public Announce with(Event other) {
            return new Announce(infoHash, peerId, port, uploaded, downloaded, left, other, wanted);
        }
    }

    /// The answer to an announcement.
    ///
    /// @param interval when to announce again
    /// @param peers where other peers listen
    record Peers(Duration interval, ImmutableList<Address> peers) implements TrackerMessage {}

    /// Asks for the number of peers (BEP 48). Peers of this program do not send it.
    record Scrape(ImmutableList<ByteString> infoHashes) implements TrackerMessage {}

    /// The answer to a [Scrape]: the torrents that the tracker knows.
    record ScrapeResult(ImmutableList<SwarmSize> swarms) implements TrackerMessage {}

    /// The number of peers of a torrent.
    ///
    /// @param complete the number of peers that have all pieces
    /// @param downloaded how many have announced that they received the last piece
    /// @param incomplete the others
    record SwarmSize(ByteString infoHash, int complete, int downloaded, int incomplete) {}

    record AnnounceFailure(String reason) implements TrackerMessage {}

    /// An announcement for one of several trackers. The tracker receives the plain one.
    record AnnounceAt(TrackerUrl url, Announce announce) implements TrackerMessage, Appended {}

    /// The answer of a tracker that has moved to another URL, which may be relative.
    record Redirect(String location) implements TrackerMessage, Appended {}

    /// The message that a tracker receives in place of a request that it cannot serve.
    record BadRequest(String reason) implements TrackerMessage, Appended {}
}
