package dsim.algorithms.torrent.live;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.torrent.protocol.PeerConfig;
import dsim.algorithms.torrent.protocol.TrackerTier;
import java.util.Optional;

/// A peer that exchanges the content of a torrent file.
record ClientConfig(
        @Param(
                value = "info-hash, size, piece size and tracker of the torrent",
                byDefault = "0fcecd584398809e723082fc7f2bdece189570f3 20 16384 http://127.0.0.1:6969/announce")
        TorrentSource torrent,

        @Param(value = "all trackers in tiers, each with blanks between its URLs", absent = "none") @SetByDsim
        Optional<ImmutableList<TrackerTier>> trackers,

        @Param(value = "whether it calls listed peers between the answers of those trackers", byDefault = "true")
        @SetByDsim
        @Corrects(revision = 2)
        boolean redial,

        PeerConfig peer) {

    /// A simulated tracker is asked every few seconds, so only the lists of a torrent file's trackers are worth
    /// keeping.
    boolean keepsLists() {
        return redial && trackers.isPresent();
    }

    /// The tiers, unless the peer is given a tracker that differs from its torrent's tracker.
    ImmutableList<TrackerTier> tiers() {
        boolean usesTorrentsTracker = peer.tracker().equals(torrent.tracker().address());
        return usesTorrentsTracker ? trackers.orElse(ImmutableList.of()) : ImmutableList.of();
    }
}
