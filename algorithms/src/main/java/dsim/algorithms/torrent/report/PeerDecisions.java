package dsim.algorithms.torrent.report;

import dsim.algorithms.torrent.protocol.PeerMessage;
import dsim.algorithms.torrent.protocol.Selection;
import dsim.algorithms.torrent.protocol.SwarmPeer;
import dsim.trace.TraceEvent;
import java.util.BitSet;
import java.util.HashSet;
import java.util.Set;

/// Explains the choices of one peer of a swarm. Only the first choice of each kind is explained, because a peer makes
/// thousands.
final class PeerDecisions {

    private enum Kind {
        RANDOM_PIECE,
        RAREST_PIECE,
        CHOKE,
        FREE_SLOT,
        OPTIMISTIC_UNCHOKE,
        RETURNED_FAVOUR
    }

    private final Selection selection;
    private final Set<Kind> told = new HashSet<>();
    private final BitSet requested = new BitSet();

    /// The hosts from which the peer has received a block.
    private final Set<String> uploaders = new HashSet<>();

    private long rechokedAtNanos = -1;

    PeerDecisions(Selection selection) {
        this.selection = selection;
    }

    /// The sentence about an event of the peer; empty if there is nothing to explain.
    ///
    /// @param share how much of the file the peer has, from 0 to 1
    String explain(TraceEvent event, double share) {
        Object subject = event.subject();
        if (event.kind() == TraceEvent.Kind.TIMER && subject == SwarmPeer.Timer.RECHOKE) {
            rechokedAtNanos = event.timeNanos();
        } else if (event.kind() == TraceEvent.Kind.DELIVER && subject instanceof PeerMessage.Piece) {
            uploaders.add(event.peer().host());
        } else if (event.kind() == TraceEvent.Kind.SEND) {
            return ofSending(event, share);
        }
        return "";
    }

    private String ofSending(TraceEvent event, double share) {
        if (event.subject() instanceof PeerMessage.Request request
                && selection == Selection.RAREST
                && !requested.get(request.piece())) {
            requested.set(request.piece());
            return once(share == 0 ? Kind.RANDOM_PIECE : Kind.RAREST_PIECE, event);
        } else if (event.subject() instanceof PeerMessage.Choke) {
            return once(Kind.CHOKE, event);
        } else if (event.subject() instanceof PeerMessage.Unchoke && event.timeNanos() != rechokedAtNanos) {
            return once(Kind.FREE_SLOT, event);
        } else if (event.subject() instanceof PeerMessage.Unchoke && share < 1) { // a seed expects nothing in return
            return once(
                    uploaders.contains(event.peer().host()) ? Kind.RETURNED_FAVOUR : Kind.OPTIMISTIC_UNCHOKE, event);
        }
        return "";
    }

    private String once(Kind kind, TraceEvent event) {
        if (!told.add(kind)) {
            return "";
        }
        String other = event.peer().host();
        return event.node().host()
                + switch (kind) {
                    case RANDOM_PIECE -> " has no piece yet, so it asks " + other + " for a random piece";
                    case RAREST_PIECE ->
                        " chooses rarest first: of the new pieces that " + other
                                + " offers, it asks for the one that the fewest neighbours have";
                    case CHOKE -> " chokes " + other + ", which has won no upload slot for the next period";
                    case FREE_SLOT -> " has a free upload slot, and unchokes " + other;
                    case OPTIMISTIC_UNCHOKE ->
                        " tries an optimistic unchoke: " + other + " may download, although it has given nothing yet";
                    case RETURNED_FAVOUR -> " unchokes " + other + ", which has uploaded to it";
                };
    }
}
