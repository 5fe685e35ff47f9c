package dsim.algorithms.torrent.protocol;

import java.util.ArrayList;
import java.util.List;

/// Counts how many connected peers have each piece. It groups the _wanted_ pieces, which are neither stored nor begun,
/// by that count, so that the rarest pieces are found without looking at the others.
final class Availability {

    private final int[] copies;
    private final PieceSet wanted;
    private final List<PieceSet> wantedByCopies = new ArrayList<>();

    Availability(int pieces, PieceSet stored) {
        this.copies = new int[pieces];
        this.wanted = new PieceSet(pieces);
        for (int piece = 0; piece < pieces; piece++) {
            setWanted(piece, !stored.contains(piece));
        }
    }

    int copiesOf(int piece) {
        return copies[piece];
    }

    /// Counts a peer that has a piece (1), or no longer counts it (-1).
    void add(int piece, int change) {
        if (wanted.contains(piece)) {
            group(copies[piece]).remove(piece);
            group(copies[piece] + change).add(piece);
        }
        copies[piece] += change;
    }

    void setWanted(int piece, boolean isWanted) {
        if (isWanted) {
            wanted.add(piece);
            group(copies[piece]).add(piece);
        } else {
            wanted.remove(piece);
            group(copies[piece]).remove(piece);
        }
    }

    PieceSet wanted() {
        return wanted;
    }

    /// The wanted pieces that are as rare as the rarest wanted piece of a peer; all if the peer has none of them.
    PieceSet rarestFor(PieceSet ofPeer) {
        if (wanted.intersects(ofPeer)) {
            for (PieceSet group : wantedByCopies) {
                if (group.intersects(ofPeer)) {
                    return group;
                }
            }
        }
        return wanted;
    }

    private PieceSet group(int count) {
        while (wantedByCopies.size() <= count) {
            wantedByCopies.add(new PieceSet(copies.length));
        }
        return wantedByCopies.get(count);
    }
}
