package dsim.algorithms.torrent.history;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The condition that every node that needs the file has received it.
final class Completion implements Condition, StateSink {
    private final Set<Address> waiting;
    private final int nodes;
    private long pieces;

    private final ImmutableList<Address> sources;
    private final Set<Address> down = new HashSet<>();

    private boolean hasSourceRestarted;

    /// Whether the source is a plain server. Unlike peers, its clients do not connect again.
    private final boolean hasServer;

    /// If false, a crashed node need not have the file, provided that some other node has received it.
    private final boolean waitsForCrashed;

    Completion(List<Address> sources, List<Address> downloaders, boolean hasServer, boolean waitsForCrashed) {
        this.hasServer = hasServer;
        this.waitsForCrashed = waitsForCrashed;
        this.sources = ImmutableList.copyOf(sources);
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
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            down.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.START) {
            hasSourceRestarted |= down.remove(event.node()) && sources.contains(event.node());
        }
    }

    @Override
    public boolean holds() {
        if (waitsForCrashed || waiting.size() == nodes) {
            return waiting.isEmpty();
        }
        return down.containsAll(waiting);
    }

    @Override
    public String explanation() {
        String count = nodes - waiting.size() + " of " + nodes + " nodes have the file";
        return waiting.stream()
                .min(Comparator.comparing(down::contains))
                .map(node -> lack(node) + "; " + count + remark())
                .orElse(count);
    }

    private String lack(Address node) {
        return node.host() + (down.contains(node) ? " has crashed without the file" : " has not finished its download");
    }

    private String remark() {
        if (hasServer && hasSourceRestarted) {
            return " (the server has restarted, and its clients never ask again)";
        }
        return pieces == 0 ? ", and no piece has arrived anywhere" : "";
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
