package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithms.gossip.protocol.GossipCopy;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Delivered;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.ListReported;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.GossipObservation.SeedsUnresponsive;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.wire.LabMessage;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Shows the links of each peer and the list of each seed. The story has the joins, the missed replies, the reports and
/// the removals.
public final class GossipAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    /// Among more nodes there are no labels, and later joins are not told.
    private static final int FEW = 40;

    /// The story follows only so many neighbours of a silent peer, and so many replies that each of them misses.
    private static final int TOLD_MAX = 3;

    /// Earlier peers have hardly any choice of neighbours.
    private static final int EXPLAINED_JOIN = 5;

    /// The most peers that a sketch lists.
    static final int SKETCHED_MAX = 12;

    private static final ImmutableList<String> ORDINALS = ImmutableList.of("first", "second", "third");

    private static final class Node {
        /// The neighbours of a peer, or the list of a seed.
        private final Set<Address> peers = new LinkedHashSet<>();

        /// The liveness requests to each neighbour since its last reply.
        private final Map<String, Integer> unanswered = new LinkedHashMap<>();

        /// The gossip message that the peer has forwarded last, and so certainly knows.
        private Optional<Object> forwarded = Optional.empty();

        /// Only the first duplicate of a peer gets a step, because a run has thousands.
        private boolean hasShownDuplicate;
    }

    private final Map<Address, Node> nodes = new HashMap<>();

    /// For each silent peer, the neighbours that the story follows.
    private final Map<String, Set<String>> witnesses = new HashMap<>();

    private final Spread spread = new Spread(this);
    private int joins;

    public GossipAppearances(Deployment<?> run) {
        run.nodes().forEach(node -> nodes.put(node, new Node()));
    }

    @Override
    public ImmutableMap<Address, Appearance> apply(TraceEvent event) {
        ImmutableMap<Address, Appearance> changed = ofOverlay(event);
        if (event.subject() instanceof Joined && joins == explainedJoin() && nodes.containsKey(event.node())) {
            spread.follow(event.node());
        }
        spread.on(event);
        if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof LabMessage.Register request
                && event.peer().name().contains(":")) { // another program calls from a temporary port
            return ImmutableMap.of(
                    event.peer(), Appearance.of("").name(request.peer().toString()));
        }
        return changed.isEmpty() ? spread.news(event.timeNanos()) : changed;
    }

    /// The number of the join whose peer the sketches follow, counted from 1.
    int explainedJoin() {
        return Math.min(EXPLAINED_JOIN, nodes.size());
    }

    private ImmutableMap<Address, Appearance> ofOverlay(TraceEvent event) {
        Node node = nodes.get(event.node());
        if (node == null) {
            return ImmutableMap.of();
        }
        TraceEvent.Kind kind = event.kind();
        if (kind == TraceEvent.Kind.CRASH) {
            nodes.put(event.node(), new Node());
            witnesses.remove(event.node().host());
        } else if (kind == TraceEvent.Kind.SEND && event.subject() instanceof Liveness.Request) {
            node.unanswered.merge(event.peer().host(), 1, Integer::sum);
        } else if (kind == TraceEvent.Kind.DELIVER && event.subject() instanceof Liveness.Reply reply) {
            node.unanswered.remove(event.peer().host());
            reply.author().map(Address::name).ifPresent(node.unanswered::remove);
        } else if (kind == TraceEvent.Kind.TIMER
                && event.subject() instanceof Liveness.Timer timer
                && timer.countsMisses()) {
            return ImmutableMap.of(event.node(), withMisses(event.node().host(), node));
        } else if (event.subject() instanceof GossipCopy copy && !node.hasShownDuplicate) {
            return onCopy(event, node, Optional.of(copy.original()));
        } else if (kind == TraceEvent.Kind.OBSERVATION) {
            return onObservation(event.node().host(), node, event.subject())
                    .map(appearance -> ImmutableMap.of(event.node(), appearance))
                    .orElse(ImmutableMap.of());
        }
        return ImmutableMap.of();
    }

    private Optional<Appearance> onObservation(String name, Node node, Object subject) {
        if (!(subject instanceof GossipObservation observation)) {
            return Optional.empty();
        }
        return switch (observation) {
            case NeighboursAdded added -> {
                added.neighbours().forEach(neighbour -> node.peers.add(neighbour.address()));
                yield Optional.of(ofPeer(node));
            }
            case Joined joined -> {
                joins++;
                yield Optional.of(ofPeer(node)
                        .news(joins > FEW ? "" : name + " joins with " + Numbers.counted(joined.links(), "link")));
            }
            case DeclaredDead death -> Optional.of(onDeclaredDead(name, node, death));
            case Registered registered -> {
                node.peers.add(registered.peer().address());
                yield Optional.of(ofSeed(node));
            }
            case Removed removed -> {
                node.peers.remove(removed.peer().address());
                yield Optional.of(
                        ofSeed(node).news(name + " removes " + removed.peer().name()));
            }
            case ListReported _, SeedsUnresponsive _, Originated _, Delivered _ -> Optional.empty();
        };
    }

    private Appearance onDeclaredDead(String name, Node node, DeclaredDead death) {
        String dead = death.neighbour().name();
        node.peers.remove(death.neighbour().address());
        Integer missed = node.unanswered.remove(dead);
        String report = missed == null
                ? name + " reports " + dead + " dead"
                : missed(name, missed, dead) + ", and reports it dead";
        return ofPeer(node).news(follows(name, dead) ? report : "");
    }

    private ImmutableMap<Address, Appearance> onCopy(TraceEvent event, Node node, Optional<Object> message) {
        if (event.kind() == TraceEvent.Kind.SEND) {
            node.forwarded = message;
        } else if (event.kind() == TraceEvent.Kind.DELIVER && node.forwarded.equals(message)) {
            node.hasShownDuplicate = true;
            return ImmutableMap.of(
                    event.node(),
                    ofPeer(node)
                            .step(event.node().host() + " stops a duplicate from "
                                    + event.peer().host() + ", because it already knows this message"));
        }
        return ImmutableMap.of();
    }

    private Appearance withMisses(String name, Node node) {
        Appearance peer = ofPeer(node);
        return node.unanswered.entrySet().stream()
                .filter(silent -> silent.getValue() <= TOLD_MAX && follows(name, silent.getKey()))
                .findFirst()
                .map(silent -> peer.stages(List.of(miss(name, node, silent.getKey(), silent.getValue())))
                        .news(missed(name, silent.getValue(), silent.getKey())))
                .orElse(peer);
    }

    /// The step of a missed reply. Only the first neighbour of a silent peer shows its counts.
    private Appearance miss(String name, Node node, String silent, int replies) {
        Appearance step = ofPeer(node)
                .news(name + " misses the " + ORDINALS.get(replies - 1) + " reply from " + silent
                        + " to its liveness requests");
        if (!Objects.requireNonNull(witnesses.get(silent)).iterator().next().equals(name)) {
            return step;
        }
        List<String> neighbours = Stream.concat(
                        Stream.of(silent), node.peers.stream().map(Address::name))
                .distinct()
                .limit(SKETCHED_MAX)
                .toList();
        Table counts = Table.of("", "Neighbours of " + name, neighbours)
                .words("", "neighbour", neighbour -> neighbour)
                .words(
                        "",
                        "replies missed in a row",
                        neighbour -> String.valueOf(node.unanswered.getOrDefault(neighbour, 0)))
                .build();
        return step.sketch(counts, 0);
    }

    private static String missed(String name, int replies, String silent) {
        return name + " has missed " + DeathReports.replies(replies) + " from " + silent;
    }

    /// Lets the story follow a neighbour of a silent peer if there is room, and returns whether it does.
    private boolean follows(String neighbour, String silent) {
        Set<String> followed = witnesses.computeIfAbsent(silent, _ -> new LinkedHashSet<>());
        if (followed.size() < TOLD_MAX) {
            followed.add(neighbour);
        }
        return followed.contains(neighbour);
    }

    /// The present look of a peer.
    Appearance of(Address peer) {
        return ofPeer(Objects.requireNonNull(nodes.get(peer)));
    }

    /// A hub lists only its first links. The peers at the other ends list the rest.
    private Appearance ofPeer(Node peer) {
        return Appearance.of(nodes.size() > FEW ? "" : Numbers.counted(peer.peers.size(), "link"))
                .links(peer.peers.stream().limit(2 * FEW).toList());
    }

    private static Appearance ofSeed(Node seed) {
        return Appearance.of("lists " + Numbers.counted(seed.peers.size(), "peer"));
    }
}
