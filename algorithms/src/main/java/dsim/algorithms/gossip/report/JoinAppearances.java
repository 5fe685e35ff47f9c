package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.lab.LabPeer;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// Adds the [JoinWorking] of one peer to [GossipAppearances].
public final class JoinAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private final GossipAppearances overlay;

    /// The peers whose join may still be explained.
    private final Map<Address, JoinWorking> candidates = new HashMap<>();

    private int joinsToSkip;

    public JoinAppearances(Deployment<LabPeer.Config> run) {
        this.overlay = new GossipAppearances(run);
        this.joinsToSkip = overlay.explainedJoin() - 1;
        run.groups()
                .forEach(group -> group.nodes()
                        .forEach(peer -> candidates.put(peer, new JoinWorking(peer.host(), group.config()))));
    }

    @Override
    public Map<Address, Appearance> apply(TraceEvent event) {
        Map<Address, Appearance> changed = overlay.apply(event);
        JoinWorking join = candidates.get(event.node());
        if (join == null) {
            return changed;
        }
        join.on(event);
        if (event.kind() == TraceEvent.Kind.CRASH) {
            candidates.remove(event.node());
        } else if (event.subject() instanceof Joined) {
            candidates.remove(event.node());
            if (joinsToSkip-- <= 0 && join.hasChosen()) {
                candidates.clear();
                Appearance peer = Objects.requireNonNull(changed.get(event.node()));
                return ImmutableMap.of(event.node(), peer.stages(join.stages(peer)));
            }
        }
        return changed;
    }
}
