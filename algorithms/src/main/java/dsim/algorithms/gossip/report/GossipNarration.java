package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithm.Sentences;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Delivered;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.ListReported;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.GossipObservation.SeedsUnresponsive;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.document.Numbers;
import dsim.document.WordList;

/// Describes what seeds and peers report.
public final class GossipNarration {
    private static final int NAMED = 5;

    public static final Sentences SENTENCES = describe(new Sentences());

    private GossipNarration() {}

    /// Adds the sentences about every gossip network.
    public static Sentences describe(Sentences sentences) {
        return sentences
                .on(
                        Registered.class,
                        (node, registered) ->
                                node + " registers " + registered.peer().name())
                .on(
                        Removed.class,
                        (node, removed) -> node + " removes " + removed.peer().name() + ", which was reported dead")
                .on(
                        ListReported.class,
                        (node, report) -> node + " lists "
                                + Numbers.counted(report.peers().size(), "peer"))
                .on(
                        SeedsUnresponsive.class,
                        (node, silent) -> node + " gets no answer from " + Numbers.counted(silent.asked(), "seed")
                                + " and tries again")
                .on(
                        Joined.class,
                        (node, joined) -> node + " has joined with " + Numbers.counted(joined.links(), "neighbour"))
                .on(NeighboursAdded.class, (node, added) -> node + " is connected to " + names(added.neighbours()))
                .on(
                        DeclaredDead.class,
                        (node, dead) -> node + " declares " + dead.neighbour().name() + " dead and informs its seeds")
                .on(
                        Originated.class,
                        (node, originated) -> node + " originates message "
                                + originated.rumour().number())
                .on(
                        Delivered.class,
                        (node, delivered) -> node + " receives message "
                                + delivered.rumour().number() + " of "
                                + delivered.rumour().origin().name() + " over "
                                + Numbers.counted(delivered.hops(), "link"));
    }

    private static String names(ImmutableList<PeerId> peers) {
        return WordList.abridged(Lists.transform(peers, PeerId::name), NAMED);
    }
}
