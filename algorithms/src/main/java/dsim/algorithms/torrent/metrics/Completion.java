package dsim.algorithms.torrent.metrics;

import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** The condition that every node that needs the file has received it. */
final class Completion implements Condition {
    private final Set<Address> waiting;
    private final int nodes;
    private long pieces;

    Completion(Collection<Address> downloaders) {
        this.waiting = new LinkedHashSet<>(downloaders);
        this.nodes = waiting.size();
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Completed
                || (event.subject() instanceof Joined joined && joined.missing() == 0)) {
            waiting.remove(event.node());
        } else if (event.subject() instanceof PieceCompleted && waiting.contains(event.node())) {
            pieces++;
        }
    }

    @Override
    public boolean holds() {
        return waiting.isEmpty();
    }

    @Override
    public String explanation() {
        return nodes - waiting.size() + " of " + nodes + " nodes have the file"
                + (waiting.isEmpty() ? "" : ", but " + waiting.iterator().next().host() + " does not");
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(nodes, "node"));
    }

    @Override
    public long progress() {
        return pieces;
    }

    @Override
    public String advice() {
        return "Add a node that needs the file";
    }
}
