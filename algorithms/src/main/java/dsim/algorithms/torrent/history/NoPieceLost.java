package dsim.algorithms.torrent.history;

import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.PieceSet;
import dsim.algorithms.torrent.protocol.TransferObservation;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.Left;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCorrupt;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Every piece is stored by at least one peer that is present. True until the first peer with the whole file has
/// joined.
public final class NoPieceLost implements Condition, StateSink {

    private final Map<Address, PieceSet> stored = new HashMap<>();
    private final Set<Address> present = new HashSet<>();

    /// For each piece, the number of present peers that have it.
    private final int[] copies;

    private int lost;
    private boolean hasBegun;

    public NoPieceLost(Distribution distribution) {
        copies = new int[distribution.torrent().pieces()];
        lost = copies.length;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            setPresent(event.node(), false);
        } else if (event.subject() instanceof TransferObservation observation) {
            switch (observation) {
                case Joined joined -> onJoined(event.node(), joined);
                case PieceCompleted completed -> store(event.node(), completed.piece());
                case Left _ -> setPresent(event.node(), false);
                case PieceCorrupt _, Completed _ -> {} // the node has the same pieces as before
            }
        }
    }

    private void onJoined(Address node, Joined joined) {
        setPresent(node, true);
        if (joined.missing() == 0) {
            hasBegun = true;
            for (int piece = 0; piece < copies.length; piece++) {
                store(node, piece);
            }
        }
    }

    private PieceSet piecesOf(Address node) {
        return stored.computeIfAbsent(node, _ -> new PieceSet(copies.length));
    }

    private void store(Address node, int piece) {
        if (piecesOf(node).add(piece)) {
            count(piece, 1);
        }
    }

    private void setPresent(Address node, boolean isPresent) {
        PieceSet pieces = piecesOf(node);
        if (isPresent ? present.add(node) : present.remove(node)) {
            for (int piece = 0; piece < copies.length; piece++) {
                if (pieces.contains(piece)) {
                    count(piece, isPresent ? 1 : -1);
                }
            }
        }
    }

    private void count(int piece, int change) {
        lost -= copies[piece] == 0 ? 1 : 0;
        copies[piece] += change;
        lost += copies[piece] == 0 ? 1 : 0;
    }

    @Override
    public boolean holds() {
        return !hasBegun || lost == 0;
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(hasBegun ? copies.length : 0, "piece"));
    }

    @Override
    public String explanation() {
        if (!holds()) {
            return "the remaining peers have no copy of " + lost + " of the " + copies.length
                    + " pieces (a swarm assumes that a seed stays until every piece has spread)";
        }
        return !hasBegun
                ? "no peer with the whole file has joined"
                : (copies.length - lost) + " of " + copies.length + " pieces are stored by a present peer";
    }

    @Override
    public String advice() {
        return "Add a peer with 'seed: true', and keep it up until it has joined";
    }
}
