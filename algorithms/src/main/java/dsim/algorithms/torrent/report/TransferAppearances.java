package dsim.algorithms.torrent.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Appearance.Meaning;
import dsim.algorithm.Deployment;
import dsim.algorithms.torrent.protocol.SwarmConfig;
import dsim.algorithms.torrent.protocol.TransferObservation;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.Left;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCorrupt;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// Fills each node with its share of the file, names seeds and free riders, and adds steps for the peers' choices.
public final class TransferAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private final Set<Address> nodes;
    private final boolean isSwarm;
    private final Map<Address, Joined> joined = new HashMap<>();
    private final Map<Address, Integer> pieces = new HashMap<>();
    private final Map<Address, PeerDecisions> decisions = new HashMap<>();

    private TransferAppearances(List<Address> nodes, boolean isSwarm) {
        this.nodes = new HashSet<>(nodes);
        this.isSwarm = isSwarm;
    }

    public static TransferAppearances ofSwarm(List<Address> peers) {
        return new TransferAppearances(peers, true);
    }

    public static TransferAppearances ofSwarmWithDecisions(Deployment<SwarmConfig> run) {
        TransferAppearances swarm = ofSwarm(run.nodes());
        run.groups()
                .forEach(group -> group.nodes()
                        .forEach(node -> swarm.decisions.put(
                                node, new PeerDecisions(group.config().peer().selection()))));
        return swarm;
    }

    public static TransferAppearances ofServer(List<Address> serverAndClients) {
        return new TransferAppearances(serverAndClients, false);
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        Address node = event.node();
        if (!(event.subject() instanceof TransferObservation observation) || !nodes.contains(node)) {
            return showDecision(event);
        }
        switch (observation) {
            case Joined start -> onJoined(node, start);
            case PieceCompleted _ -> pieces.merge(node, 1, Integer::sum);
            case Left _ -> {
                return ImmutableMap.of(node, Appearance.of("left").news(node.host() + " leaves"));
            }
            case PieceCorrupt _, Completed _ -> {} // the node has the same pieces as before
        }
        Joined start = joined.get(node);
        if (start == null) {
            return ImmutableMap.of();
        }
        Appearance now = of(start, pieces.getOrDefault(node, 0));
        if (observation instanceof Completed) {
            boolean isLast = nodes.size() > 2 && nodes.stream().allMatch(this::hasWholeFile);
            String caption = "the last " + (isSwarm ? "peer" : "client") + " finishes: " + node.host();
            now = now.step(isLast ? caption : "").news(node.host() + " has the whole file");
        }
        return ImmutableMap.of(node, now);
    }

    private void onJoined(Address node, Joined start) {
        joined.put(node, start);
        pieces.put(node, start.pieces());
    }

    private boolean hasWholeFile(Address node) {
        Joined start = joined.get(node);
        return start != null && pieces.getOrDefault(node, 0) == start.pieces() + start.missing();
    }

    private ImmutableMap<Address, Appearance> showDecision(TraceEvent event) {
        PeerDecisions peer = decisions.get(event.node());
        Joined start = joined.get(event.node());
        if (peer == null || start == null) {
            return ImmutableMap.of();
        }
        int has = pieces.getOrDefault(event.node(), 0);
        String caption = peer.explain(event, (double) has / (start.pieces() + start.missing()));
        return caption.isEmpty()
                ? ImmutableMap.of()
                : ImmutableMap.of(event.node(), of(start, has).step(caption));
    }

    private Appearance of(Joined start, int has) {
        int all = start.pieces() + start.missing();
        double share = all == 0 ? 1 : (double) has / all;
        String percent = (all == 0 ? 100 : 100L * has / all) + " %";
        if (isSwarm && start.isFreeRider()) {
            return Appearance.of("free rider " + percent)
                    .group("free rider: uploads nothing", Meaning.NOTABLE)
                    .share(share);
        } else if (has < all) {
            return Appearance.of(percent)
                    .group("is downloading", Meaning.PENDING)
                    .share(share);
        }
        String label = percent;
        if (isSwarm) {
            label = "seed";
        } else if (start.missing() == 0) {
            label = "server";
        }
        return Appearance.of(label).group("has the whole file", Meaning.SETTLED).share(1);
    }
}
