package dsim.algorithms.gossip.report;

import dsim.actor.Address;
import dsim.algorithm.Sentences;
import dsim.algorithms.gossip.protocol.lab.LabObservation.GossipReceived;
import dsim.algorithms.gossip.protocol.lab.LabObservation.Irregular;
import dsim.algorithms.gossip.protocol.lab.LabObservation.ListReceived;
import dsim.algorithms.gossip.protocol.lab.LabObservation.ListSent;
import dsim.algorithms.gossip.protocol.lab.LabObservation.Registering;
import dsim.algorithms.gossip.protocol.lab.LabObservation.SeedUnreachable;
import dsim.document.Numbers;
import java.util.stream.Collectors;

/// Describes what seeds and peers of the assignment do: the lines that it wants in `outputfile.txt`, and some more.
public final class LabNarration {
    public static final Sentences SENTENCES = GossipNarration.describe(new Sentences())
            .on(
                    ListSent.class,
                    (node, sent) -> node + " sends a list of " + Numbers.counted(sent.peers(), "other peer") + " to "
                            + sent.peer().name())
            .on(
                    Registering.class,
                    (node, registering) ->
                            node + " registers with " + registering.seed().name())
            .on(
                    ListReceived.class,
                    (node, list) -> node + " receives the list of "
                            + list.seed().name() + ": "
                            + (list.peers().isEmpty()
                                    ? "no other peer"
                                    : list.peers().stream().map(Address::name).collect(Collectors.joining(", "))))
            .on(
                    SeedUnreachable.class,
                    (node, unreachable) ->
                            node + " cannot connect to " + unreachable.seed().name())
            .on(
                    GossipReceived.class,
                    (node, gossip) -> node + " receives from " + gossip.sender() + ": " + gossip.text())
            .on(Irregular.class, (_, irregular) -> irregular.program() + " " + irregular.what());

    private LabNarration() {}
}
