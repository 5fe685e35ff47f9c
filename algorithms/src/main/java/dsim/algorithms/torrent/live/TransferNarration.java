package dsim.algorithms.torrent.live;

import dsim.actor.ByteString;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.algorithms.torrent.protocol.PeerMessage.Handshake;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCorrupt;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Describes a transfer: the peers, and what goes wrong.
final class TransferNarration implements Function<TraceEvent, Optional<String>> {

    /// The part of a peer id that names the client, such as `-TR3000-`.
    private static final int CLIENT_LENGTH = 8;

    private final Set<String> trackers = new HashSet<>();

    @Override
    public Optional<String> apply(TraceEvent event) {
        Object subject = event.subject();
        String peer = event.peer().host();
        if (subject instanceof Announce || subject instanceof TrackerMessage.AnnounceAt) {
            trackers.add(peer);
        } else if (subject instanceof TrackerMessage.Redirect redirect) {
            return Optional.of("the tracker " + peer + " redirects to "
                    + redirect.location().split("[?]", 2)[0]);
        } else if (event.kind() == Kind.DELIVER && subject instanceof Handshake handshake) {
            return Optional.of("connected with " + peer + ", " + client(handshake.peerId()));
        } else if (event.kind() == Kind.DELIVER && subject instanceof AnnounceFailure failure) {
            return Optional.of("the tracker refuses: " + failure.reason());
        } else if (event.kind() == Kind.DISCONNECT && trackers.contains(peer) && subject != DisconnectReason.CLOSED) {
            return Optional.of("the tracker " + peer
                    + (subject == DisconnectReason.MALFORMED
                            ? " sends an invalid answer"
                            : " is unreachable: "
                                    + DisconnectCause.describe((DisconnectReason) subject, event.disconnectCause())));
        } else if (subject instanceof Joined joined) {
            return Optional.of("has " + joined.pieces() + " of " + (joined.pieces() + joined.missing()) + " pieces");
        } else if (subject instanceof PieceCorrupt corrupt) {
            return Optional.of("piece " + corrupt.piece() + " has a wrong hash and is fetched again");
        } else if (subject instanceof Completed) {
            return Optional.of("has all pieces");
        }
        return Optional.empty();
    }

    private static String client(ByteString peerId) {
        return new String(peerId.toByteArray(), StandardCharsets.ISO_8859_1).substring(0, CLIENT_LENGTH);
    }
}
