package dsim.algorithms.gossip.history;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.Lists;
import com.google.common.primitives.ImmutableIntArray;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.AddressNumbers;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.IntSet;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.document.GraphDiagram;
import dsim.document.GraphDiagram.State;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// The graph of live peers. Two peers are linked if each has the other among its neighbours. But in a dialect without
/// requests for links, a peer uses a link that the other end may never learn of, so one end is enough. Links to dead
/// peers do not count.
public final class Overlay extends OverlayGraph implements StateSink {

    private final AddressNumbers numbers = new AddressNumbers();
    private final List<Peer> peers = new ArrayList<>();
    private long changes;
    private IntConsumer onDegree = _ -> {};
    private final boolean isOneEndEnough;

    /// The names of the peers that have reported a link; kept only if [#isOneEndEnough].
    private final Set<String> choosers = new HashSet<>();

    private final Predicate<Address> isPeer;

    /// The peers that have started, but have not joined yet.
    private final Set<Address> joining = new HashSet<>();

    private static final class Peer {
        private boolean hasJoined;
        private long incarnation;

        /// The number of links that both ends know.
        private int degree;

        /// The number of live peers that have it among their neighbours.
        private int watchers;

        /// Remote until it reports something itself.
        private State state = State.REMOTE;

        /// The neighbours that the peer had when it died.
        private ImmutableIntArray lastNeighbours = ImmutableIntArray.of();

        private final IntSet neighbours = new IntSet();
    }

    /// Creates an empty overlay.
    ///
    /// @param isOneEndEnough whether peers take their neighbours without asking them
    /// @param isPeer tells the peers from other nodes, such as seeds
    public Overlay(boolean isOneEndEnough, Predicate<Address> isPeer) {
        this.isPeer = isPeer;
        this.isOneEndEnough = isOneEndEnough;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            if (event.subject() instanceof NeighboursAdded added) {
                int node = numberOf(event.node());
                peers.get(node).state = State.ALIVE;
                if (isOneEndEnough) {
                    choosers.add(event.node().name());
                }
                for (PeerId neighbour : added.neighbours()) {
                    if (!isConnectionOfChooser(neighbour.address())) {
                        add(node, numberOf(neighbour.address()));
                    }
                }
                change();
            } else if (event.subject() instanceof DeclaredDead dead) {
                declareDead(numberOf(event.node()), numberOf(dead.neighbour().address()));
                change();
            } else if (event.subject() instanceof Joined joined) {
                joining.remove(event.node());
                join(event.node(), joined.self());
                change();
            }
        } else if (event.kind() == TraceEvent.Kind.START && isPeer.test(event.node())) {
            joining.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            joining.remove(event.node());
            int node = numbers.find(event.node());
            if (node >= 0) {
                countLinks(node, -1);
                Peer dead = new Peer();
                dead.state = State.DEAD;
                dead.watchers = peers.get(node).watchers;
                dead.lastNeighbours =
                        ImmutableIntArray.copyOf(peers.get(node).neighbours.toArray());
                peers.set(node, dead);
                onDegree.accept(node);
                change();
            }
        }
    }

    /// A chosen peer may know its chooser only by a connection. That connection is no further peer, and the chooser has
    /// already reported the link.
    private boolean isConnectionOfChooser(Address address) {
        return isOneEndEnough && numbers.find(address) < 0 && choosers.contains(address.name());
    }

    /// Live, the name of a node in the trace differs from the address that others know.
    private void join(Address node, PeerId self) {
        int number = numberOf(self.address());
        numbers.alias(node, number);
        Peer peer = peers.get(number);
        peer.state = State.ALIVE;
        peer.incarnation = self.incarnation();
        if (!peer.hasJoined) {
            peer.hasJoined = true;
            countLinks(number, 1);
        }
        onDegree.accept(number);
    }

    private void add(int node, int neighbour) {
        if (peers.get(node).neighbours.add(neighbour)) {
            countLink(node, neighbour, 1);
        }
    }

    private void declareDead(int node, int neighbour) {
        Peer dead = peers.get(neighbour);
        if (dead.state == State.REMOTE) {
            dead.state = State.DEAD;
            dead.lastNeighbours = ImmutableIntArray.of(node);
        }
        if (peers.get(node).neighbours.contains(neighbour)) {
            countLink(node, neighbour, -1);
            peers.get(node).neighbours.remove(neighbour);
        }
    }

    /// Adds all links of a peer to the degrees and watchers, or subtracts them.
    private void countLinks(int node, int sign) {
        peers.get(node).neighbours.forEach(neighbour -> countLink(node, neighbour, sign));
    }

    private void countLink(int node, int neighbour, int sign) {
        if (peers.get(node).hasJoined) {
            peers.get(neighbour).watchers += sign;
        }
        if (isMutual(node, neighbour)) {
            peers.get(node).degree += sign;
            peers.get(neighbour).degree += sign;
            onDegree.accept(node);
            onDegree.accept(neighbour);
        }
    }

    private boolean isLinked(int one, int other) {
        return isOneEndEnough ? uses(one, other) || uses(other, one) : isMutual(one, other);
    }

    private boolean isMutual(int one, int other) {
        return uses(one, other) && peers.get(other).neighbours.contains(one);
    }

    private boolean uses(int one, int other) {
        Peer first = peers.get(one);
        Peer second = peers.get(other);
        return first.hasJoined && second.hasJoined && first.neighbours.contains(other);
    }

    /// A peer's neighbours, and any peers that use a link to it without its knowledge.
    private IntStream contacts(int number) {
        IntSet known = peers.get(number).neighbours;
        IntStream unknown = IntStream.range(0, isOneEndEnough ? peers.size() : 0)
                .filter(other -> uses(other, number) && !known.contains(other));
        return IntStream.concat(Arrays.stream(known.toArray()), unknown);
    }

    private void change() {
        changes++;
        onGraphChanged();
    }

    /// Sets the listener that receives each peer whose degree or membership has changed.
    void onChange(Consumer<Address> listener) {
        onDegree = number -> listener.accept(numbers.address(number));
    }

    /// Increases whenever the overlay changes.
    long changes() {
        return changes;
    }

    private int numberOf(Address node) {
        int number = numbers.of(node);
        if (number == peers.size()) {
            peers.add(new Peer());
        }
        return number;
    }

    /// Whether a peer has joined in this incarnation and is up.
    boolean isMember(PeerId peer) {
        int number = numbers.find(peer.address());
        return number >= 0 && peers.get(number).hasJoined && peers.get(number).incarnation == peer.incarnation();
    }

    /// Whether a live peer has this one, live or dead, among its neighbours.
    public boolean isWatched(Address peer) {
        int number = numbers.find(peer);
        return number >= 0 && peers.get(number).watchers > 0;
    }

    /// The number of links of a peer that both ends know; 0 if it is unknown.
    int degree(Address peer) {
        int number = numbers.find(peer);
        return number < 0 ? 0 : peers.get(number).degree;
    }

    @Override
    protected int joining() {
        return joining.size();
    }

    @Override
    public int[] degrees() {
        if (isOneEndEnough) {
            return Arrays.stream(graph())
                    .mapToInt(neighbours -> neighbours.length)
                    .toArray();
        }
        return peers.stream()
                .filter(peer -> peer.hasJoined)
                .mapToInt(peer -> peer.degree)
                .toArray();
    }

    /// A view of all peers, including dead peers and the peers of other processes.
    @Override
    public List<GraphDiagram.Node> nodes() {
        return Lists.transform(ContiguousSet.closedOpen(0, peers.size()).asList(), this::node);
    }

    private GraphDiagram.Node node(int number) {
        Peer peer = peers.get(number);
        int[] linked = contacts(number)
                .filter(other -> isLinked(number, other) || peers.get(other).state != State.ALIVE)
                .toArray();
        return new GraphDiagram.Node(
                numbers.address(number).name(),
                peer.state,
                peer.state == State.DEAD ? peer.lastNeighbours : ImmutableIntArray.copyOf(linked));
    }

    @Override
    protected int[][] graph() {
        int[] positions = new int[peers.size()];
        int size = 0;
        for (int number = 0; number < positions.length; number++) {
            positions[number] = size;
            size += peers.get(number).hasJoined ? 1 : 0;
        }
        int[][] graph = new int[size][];
        for (int number = 0; number < positions.length; number++) {
            int node = number;
            if (peers.get(node).hasJoined) {
                graph[positions[node]] = contacts(node)
                        .filter(neighbour -> isLinked(node, neighbour))
                        .map(neighbour -> positions[neighbour])
                        .toArray();
            }
        }
        return graph;
    }
}
