package dsim.algorithms.torrent.protocol;

import dsim.codec.Appended;

/// Messages that peers, trackers and file servers exchange, and those between a node and its storage.
public sealed interface TorrentMessage
        permits PeerMessage, TrackerMessage, StorageMessage, TorrentMessage.UnsupportedHandshake {

    /// A caller begins an encrypted handshake. If the connection is closed, common clients call again without
    /// encryption.
    record UnsupportedHandshake() implements TorrentMessage, Appended {}
}
