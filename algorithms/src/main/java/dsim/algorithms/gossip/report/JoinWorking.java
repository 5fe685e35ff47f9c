package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Sketch;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.lab.LabObservation.ListReceived;
import dsim.algorithms.gossip.protocol.lab.LabPeer;
import dsim.algorithms.gossip.wire.LabMessage.Connect;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Shows how one peer has chosen its neighbours: the seeds' lists, the peers by degree, and the result of the rule.
final class JoinWorking implements MessageSink {

    private final String name;
    private final LabPeer.Config config;

    /// The lists that the peer has used, by their seeds.
    private final Map<Address, List<Address>> lists = new LinkedHashMap<>();

    /// The highest degree that these lists report for each peer.
    private final Map<Address, Integer> degrees = new LinkedHashMap<>();

    private final Set<String> chosen = new HashSet<>();
    private Optional<PeerList> delivered = Optional.empty();
    private boolean hasDegrees;

    JoinWorking(String name, LabPeer.Config config) {
        this.name = name;
        this.config = config;
    }

    /// Takes the peer's own events, until it has joined.
    @Override
    public void on(TraceEvent event) {
        boolean hasQuorum = lists.size() >= config.bootstrap().quorum();
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof PeerList list) {
            delivered = Optional.of(list);
        } else if (event.subject() instanceof ListReceived received && !hasQuorum) {
            delivered.ifPresent(list -> unite(received, list));
        } else if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof Connect) {
            chosen.add(event.peer().name());
        } else if (event.subject() instanceof NeighboursAdded added
                && hasQuorum
                && !config.dialect().texts().has(Connect.class)) {
            added.neighbours().forEach(peer -> chosen.add(peer.address().name()));
        }
    }

    private void unite(ListReceived received, PeerList list) {
        lists.put(received.seed(), received.peers());
        hasDegrees |= list.hasDegrees();
        Set<Address> others = new HashSet<>(received.peers());
        list.peers().stream()
                .filter(peer -> others.contains(peer.address()))
                .forEach(peer -> degrees.merge(peer.address(), peer.degree(), Math::max));
    }

    boolean hasChosen() {
        return degrees.keySet().stream().anyMatch(this::isChosen);
    }

    private boolean isChosen(Address peer) {
        return chosen.contains(peer.name());
    }

    List<Appearance> stages(Appearance peer) {
        List<Address> ranked = degrees.keySet().stream()
                .sorted(Comparator.<Address>comparingInt(each -> -degrees.getOrDefault(each, 0))
                        .thenComparing(each -> !isChosen(each)))
                .limit(GossipAppearances.SKETCHED_MAX)
                .toList();
        Table choice = withDegrees(ranked)
                .words("", "chosen", each -> isChosen(each) ? "yes" : "no")
                .build();
        ImmutableList<Integer> marked = IntStream.range(0, ranked.size())
                .filter(row -> isChosen(ranked.get(row)))
                .boxed()
                .collect(ImmutableList.toImmutableList());
        return List.of(
                peer.news(name + " has the " + (lists.size() == 1 ? "list" : "lists") + " of " + lists.size() + " of "
                                + Numbers.counted(config.bootstrap().seeds().size(), "seed") + ", and so knows "
                                + Numbers.counted(degrees.size(), "peer"))
                        .sketch(new Sketch.Rows(ofSeeds(), ImmutableList.of())),
                peer.news(
                                hasDegrees
                                        ? "the lists also report each peer's degree, the number of its links that the seeds know of"
                                        : "the lists of this dialect report no degrees, so all peers rank equally")
                        .sketch(new Sketch.Rows(withDegrees(ranked).build(), ImmutableList.of())),
                peer.news(name + " chooses " + chosen.size() + " of " + Numbers.counted(degrees.size(), "peer")
                                + ", because its rule asks for " + rule())
                        .sketch(new Sketch.Rows(choice, marked)));
    }

    private Table ofSeeds() {
        Table.Columns<Address> table = table(
                "The seeds' lists",
                degrees.keySet().stream().limit(GossipAppearances.SKETCHED_MAX).toList());
        lists.forEach((seed, list) -> table.words("", seed.name(), peer -> list.contains(peer) ? "listed" : "–"));
        return table.build();
    }

    private Table.Columns<Address> withDegrees(List<Address> peers) {
        return table("The peers by degree", peers)
                .words("", "degree", peer -> hasDegrees ? String.valueOf(degrees.get(peer)) : "?");
    }

    private Table.Columns<Address> table(String title, List<Address> peers) {
        String part = peers.size() < degrees.size() ? " (" + peers.size() + " of " + degrees.size() + " peers)" : "";
        return Table.of("", title + part, peers).words("", "peer", Address::name);
    }

    private String rule() {
        Attachment attachment = config.attachment();
        int wanted = attachment.wanted(degrees.size());
        String rule = switch (attachment.attach()) {
            case TOP_HALF, TOP_HALF_EXCLUSIVE -> "the top half by degree; ties are broken at random";
            case UNIFORM -> wanted + " at random, whatever their degrees";
            case PREFERENTIAL -> wanted + " at random, and a higher degree gives a higher chance";
            case CAPPED_RANDOM -> wanted + " at random among the peers with a degree below " + attachment.mostLinks();
            case EVERYBODY -> "a link to every peer";
        };
        if (chosen.size() == wanted) {
            return rule;
        }
        if (chosen.size() < wanted
                && degrees.entrySet().stream()
                        .allMatch(peer -> isChosen(peer.getKey()) || !attachment.hasRoom(peer.getValue()))) {
            return rule + ". The other peers are full";
        }
        return rule
                + (chosen.size() > wanted
                        ? ". A choice that gave no new link was replaced"
                        : ". Links that others have opened count too");
    }
}
