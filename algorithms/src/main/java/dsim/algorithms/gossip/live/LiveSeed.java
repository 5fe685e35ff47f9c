package dsim.algorithms.gossip.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.algorithms.gossip.report.DeathReports;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.Set;

/** Tells {@code live gossip-seed} at which addresses the peers look for seeds, and reports how many peers the seed lists and which it has removed. */
public record LiveSeed(ImmutableList<Address> listedAddresses, DeathReports deaths, Set<PeerId> listedPeers)
        implements AdvisingObserver {

    public LiveSeed(ImmutableList<Address> listedAddresses) {
        this(listedAddresses, new DeathReports(noPeer -> 0), new HashSet<>());
    }

    @Override
    public void on(TraceEvent event) {
        deaths.on(event);
        if (event.subject() instanceof GossipObservation.Registered registered) {
            listedPeers.add(registered.peer());
        } else if (event.subject() instanceof GossipObservation.Removed removed) {
            listedPeers.remove(removed.peer());
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return ImmutableList.<Section>builder()
                .add(Answer.of("At the end, this seed lists " + Numbers.counted(listedPeers.size(), "peer") + "."))
                .addAll(deaths.sections())
                .build();
    }
}
