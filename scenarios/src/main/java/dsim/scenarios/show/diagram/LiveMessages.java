package dsim.scenarios.show.diagram;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import dsim.actor.Address;
import dsim.network.DropReason;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.trace.Call;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;

/// Matches the arrivals of a live run with its sends. Afterwards, the events look like simulated ones: all events of a
/// message have the same id and content, and name the sending node.
///
/// No id travels through the sockets. Over TCP, the host knows the [Call] of each event, so an arrival is matched with
/// a message of its own connection.
///
/// Datagrams have no call, and recordings of 0.23.0 and earlier lack the ports that identify a call. There, an arrival
/// is matched with the oldest equal message that is on its way to the receiver. If there is none, it is matched with
/// the oldest message of its type, because a wire format may round or omit fields.
///
/// A call ends when the caller closes its connection. From then on, no reply can arrive. Neither can a request that has
/// been answered. So a message that has missed its arrival does not take the arrival of a later call.
///
/// Known limits without calls: messages of one type that travel to one receiver at the same time may swap their
/// senders, even if one
/// of them comes from another program. And if a server takes a new connection for a request, before the client has sent
/// one, the arrival and the send stay unmatched.
public final class LiveMessages {

    /// The limit for each receiver. Some messages never arrive, so the oldest messages are forgotten.
    private static final int UNDER_WAY_MAX = 10_000;

    /// A message with the id of its event. The ids of a live run increase.
    ///
    /// @param isReply whether it was sent to an address that no local node listens at, such as a caller's temporary
    ///     port
    private record Sent(long id, Address from, Object message, boolean isReply) {

        static Sent of(TraceEvent send) {
            return new Sent(send.message(), send.node(), send.subject(), false);
        }
    }

    private record Connection(Address node, Address peer) {}

    /// The messages on their way to each node, oldest first.
    private final Map<Address, Queue<Sent>> underWay = new HashMap<>();

    /// Who has last called a node from an address: a local node, or else the address itself.
    private final Map<Connection, Address> callers = new HashMap<>();

    /// The first message of each call to a local node, until the caller closes the connection.
    private final Map<Connection, Sent> requests = new HashMap<>();

    /// The open calls whose caller has received something.
    private final Set<Connection> answered = new HashSet<>();

    /// The addresses that a node has called first, so they are no temporary ports.
    private final Set<Address> listeners = new HashSet<>();

    /// The nodes that have sent a reply.
    private final Set<Address> servers = new HashSet<>();

    /// For each node that has been down, the id of the last message that was sent before it started.
    private final Map<Address, Long> downUntil = new HashMap<>();

    private final CallMessages ofCalls = new CallMessages();

    private List<Group> groups = List.of();

    /// The network duplicates or drops a message directly after it was sent.
    private Sent lastSent = new Sent(0, TraceEvent.noNode(), "", false);

    /// Declares the run's scenario, which says whether a node is down before its first start.
    LiveMessages among(Scenario scenario) {
        groups = scenario.groups();
        return this;
    }

    /// Returns a listener that passes the matched events of a run on to `sink`.
    public static TraceSink feeding(Scenario scenario, TraceSink sink) {
        LiveMessages messages = new LiveMessages().among(scenario);
        TraceDispatcher dispatcher = new TraceDispatcher(ImmutableList.of(sink));
        return live -> {
            TraceEvent event = messages.resolve(live);
            dispatcher.emit(
                    event.kind(),
                    event.timeNanos(),
                    event.node(),
                    event.peer(),
                    event.subject(),
                    event.message(),
                    event.bytes(),
                    event.reason());
        };
    }

    /// Returns the next event with its message's id and content, and with a node in place of its temporary port.
    TraceEvent resolve(TraceEvent event) {
        return event.call().map(call -> resolveIn(call, event)).orElseGet(() -> resolveByContent(event));
    }

    private TraceEvent resolveIn(Call call, TraceEvent event) {
        Sent own = new Sent(event.message(), event.node(), event.subject(), false);
        Address peer = call.caller().orElse(event.peer());
        return switch (event.kind()) {
            case SEND -> {
                lastSent = own;
                TraceEvent send = with(event, event.node(), peer, own);
                ofCalls.add(call, send);
                yield send;
            }
            case DELIVER -> {
                Optional<TraceEvent> send = ofCalls.take(call, event.subject().getClass());
                yield with(event, event.node(), peer, send.map(Sent::of).orElse(own));
            }
            case DROP ->
                lastSent.from().equals(event.node()) && lastSent.message().equals(event.subject())
                        ? with(event, event.node(), peer, Sent.of(ofCalls.takeLastFrom(call)))
                        : droppedOnArrival(call, event);
            default -> with(event, event.node(), peer, own);
        };
    }

    /// The node of a drop is the sender. Its receiver has only bytes, which belong to the oldest message on its way.
    private TraceEvent droppedOnArrival(Call call, TraceEvent drop) {
        Address sender = call.caller().orElse(drop.node());
        Sent unknown = new Sent(drop.message(), sender, call.lateMessage().orElse(drop.subject()), false);
        return with(
                drop,
                sender,
                drop.peer(),
                ofCalls.take(call, Object.class).map(Sent::of).orElse(unknown));
    }

    /// Returns a drop for each message that has waited for a connection which the peer has refused.
    List<TraceEvent> refusedBy(long timeNanos, Call call) {
        return ofCalls.takeAllFrom(call).stream()
                .map(send -> send.copy()
                        .set(
                                TraceEvent.Kind.DROP,
                                timeNanos,
                                send.node(),
                                send.peer(),
                                send.subject(),
                                send.message(),
                                send.bytes(),
                                DropReason.DOWN.toString()))
                .toList();
    }

    private TraceEvent resolveByContent(TraceEvent event) {
        Connection connection = new Connection(event.node(), event.peer());
        Address peer = callers.getOrDefault(connection, event.peer());
        Address node = event.node();
        Sent sent = new Sent(event.message(), event.node(), event.subject(), !isNode(event.peer()));
        switch (event.kind()) {
            case START -> {
                if (!event.subject().equals(1) || startsLate(event.node())) {
                    downUntil.put(event.node(), lastSent.id());
                }
            }
            case SEND, DUPLICATE -> {
                sent = event.kind() == TraceEvent.Kind.SEND ? sent : lastSent;
                lastSent = sent;
                if (!callers.containsKey(connection)) {
                    listeners.add(peer);
                }
                if (sent.isReply()) {
                    servers.add(sent.from());
                } else {
                    requests.putIfAbsent(connection, sent);
                }
                if (!sent.isReply() || requests.containsKey(new Connection(peer, event.node()))) {
                    underWayTo(peer).add(sent);
                }
            }
            case DROP -> {
                // The node of a drop is the sender, which the receiver may know only by its temporary port.
                node = isNode(node) ? node : callers.getOrDefault(new Connection(event.peer(), node), node);
                if (lastSent.from().equals(sent.from()) && lastSent.message().equals(sent.message())) {
                    sent = lastSent;
                    underWayTo(peer).remove(sent);
                }
            }
            case DELIVER -> {
                sent = take(event, peer).orElse(new Sent(event.message(), event.peer(), event.subject(), false));
                peer = sent.from();
                callers.put(connection, peer);
                if (requests.containsKey(connection)) {
                    answered.add(connection);
                }
            }
            case CLOSE -> endCall(new Connection(event.node(), (Address) event.subject()));
            default -> {}
        }
        return with(event, node, peer, sent);
    }

    private void endCall(Connection call) {
        Sent request = requests.remove(call);
        if (answered.remove(call)) {
            underWayTo(call.peer()).remove(request);
        }
        underWayTo(call.node()).removeIf(sent -> sent.isReply() && sent.from().equals(call.peer()));
    }

    /// Whether the arrival or drop that [#resolve] has just returned was matched with a send.
    boolean hasSend(TraceEvent end) {
        return !end.isRefusedAction() && end.message() <= lastSent.id();
    }

    private boolean startsLate(Address node) {
        return groups.stream()
                .flatMap(group -> Streams.zip(
                        group.addresses().stream(),
                        group.startTimes(),
                        (member, start) -> member.equals(node) && !start.isZero()))
                .anyMatch(isLate -> isLate);
    }

    /// A peer that is no node of the scenario has its whole address as its host.
    static boolean isNode(Address peer) {
        return !peer.host().contains(":");
    }

    private Queue<Sent> underWayTo(Address receiver) {
        return underWay.computeIfAbsent(receiver, _ -> EvictingQueue.create(UNDER_WAY_MAX));
    }

    /// Removes the message that has arrived.
    ///
    /// @param lastCaller is preferred as the sender, but another node may have reused its temporary port
    private Optional<Sent> take(TraceEvent arrival, Address lastCaller) {
        boolean isUnnamed = !isNode(arrival.peer()) && !listeners.contains(arrival.peer());
        // A message from before the receiver's start is lost, unless it was still travelling. So the later, the
        // likelier.
        long start = downUntil.getOrDefault(arrival.node(), 0L);
        Comparator<Sent> likeliestFirst = Comparator.comparing(
                        (Sent sent) -> !sent.message().equals(arrival.subject()))
                .thenComparing(sent -> sent.id() <= start)
                .thenComparing(sent -> !sent.from().equals(lastCaller))
                .thenComparingLong(sent -> Math.abs(sent.id() - start));
        Optional<Sent> found = underWayTo(arrival.node()).stream()
                .filter(sent -> isUnnamed || sent.from().equals(lastCaller))
                .filter(sent -> arrival.subject().getClass().isInstance(sent.message()))
                .min(likeliestFirst);
        boolean isEqual =
                found.filter(sent -> sent.message().equals(arrival.subject())).isPresent();
        found.ifPresent(underWayTo(arrival.node())::remove);
        return isEqual || !servers.contains(lastCaller) ? found : exchange(found, arrival.subject(), lastCaller);
    }

    /// If equal requests have swapped their senders, the reply to one caller seems to be on its way to the other. This
    /// takes that reply if it exists, and leaves `guess` in its place.
    private Optional<Sent> exchange(Optional<Sent> guess, Object reply, Address server) {
        Optional<Sent> equal = underWay.values().stream()
                .flatMap(Queue::stream)
                .filter(sent -> sent.isReply()
                        && sent.from().equals(server)
                        && sent.message().equals(reply))
                .min(Comparator.comparingLong(Sent::id));
        for (Queue<Sent> queue : underWay.values()) {
            if (equal.isPresent() && queue.remove(equal.get())) {
                guess.ifPresent(queue::add);
            }
        }
        return equal.or(() -> guess);
    }

    private static TraceEvent with(TraceEvent event, Address node, Address peer, Sent sent) {
        return event.copy()
                .set(
                        event.kind(),
                        event.timeNanos(),
                        node,
                        peer,
                        sent.message(),
                        sent.id(),
                        event.bytes(),
                        event.reason());
    }
}
