package dsim.scenarios.diagram;

import com.google.common.base.Suppliers;
import com.google.common.collect.EvictingQueue;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Recognizes the messages between the nodes of one live process. Many protocols on TCP do not say which node calls, so
 * the receiver sees only a temporary port. An arrival from that port is matched with the oldest message on its way that
 * has the same receiver and content. Equal messages that travel at the same time may therefore swap their senders.
 */
final class LocalCalls {

    /** The limit for each receiver. Some messages never arrive, so the oldest messages are forgotten. */
    private static final int UNDER_WAY_MAX = 1000;

    /** The text of a field that the protocol may not have transmitted: nothing, 0, or an address without a port. */
    private static final Pattern BLANK_FIELD = Pattern.compile("=(0|[0-9.]+:0)?[,\\]]");

    /** A message that never matches is compared with each later arrival, so its text is kept. */
    private record Sent(Address from, Object message, Supplier<String> text) {
        Sent(Address from, Object message) {
            this(from, message, Suppliers.memoize(message::toString));
        }

        boolean isCopyOf(Sent other) {
            return from.equals(other.from) && message.equals(other.message);
        }
    }

    private record Connection(Address node, Address peer) {}

    /** The messages on their way to each running node. */
    private final Map<Address, Queue<Sent>> underWay = new HashMap<>();

    /** Who has last called a node from an address: a local node, or else the address itself. */
    private final Map<Connection, Address> callers = new HashMap<>();

    /** The addresses that a node has called first, so they are no temporary ports. */
    private final Set<Address> listeners = new HashSet<>();

    /** Returns the next event with a local node instead of its temporary port, and the message as it was sent. */
    TraceEvent resolve(TraceEvent event) {
        Address peer = callers.getOrDefault(new Connection(event.node(), event.peer()), event.peer());
        Sent outgoing = new Sent(event.node(), event.subject());
        switch (event.kind()) {
            case START -> underWay.put(event.node(), EvictingQueue.create(UNDER_WAY_MAX));
            case CRASH -> underWay.remove(event.node());
            case SEND, DUPLICATE -> {
                if (!callers.containsKey(new Connection(event.node(), event.peer()))) {
                    listeners.add(peer);
                }
                underWayTo(peer).ifPresent(waiting -> waiting.add(outgoing));
            }
            case DROP ->
                underWayTo(peer)
                        .ifPresent(waiting -> waiting.stream()
                                .filter(outgoing::isCopyOf)
                                .findFirst()
                                .ifPresent(waiting::remove));
            case DELIVER -> {
                Sent sent = underWayTo(event.node())
                        .flatMap(waiting -> take(waiting, event, peer))
                        .orElse(new Sent(event.peer(), event.subject()));
                callers.put(new Connection(event.node(), event.peer()), sent.from());
                return with(event, sent.from(), sent.message());
            }
            default -> {}
        }
        return with(event, peer, event.subject());
    }

    private Optional<Queue<Sent>> underWayTo(Address node) {
        return Optional.ofNullable(underWay.get(node));
    }

    /** Removes the message that has arrived. The last caller comes first, but another node may have reused its port. */
    private Optional<Sent> take(Queue<Sent> waiting, TraceEvent arrival, Address lastCaller) {
        boolean isUnnamed = arrival.peer().host().contains(":") && !listeners.contains(arrival.peer());
        List<Sent> candidates = waiting.stream()
                .filter(sent -> isUnnamed || sent.from().equals(lastCaller))
                .filter(sent -> arrival.subject().getClass().isInstance(sent.message()))
                .sorted(Comparator.comparing(sent -> !sent.from().equals(lastCaller)))
                .toList();
        Optional<Sent> found = candidates.stream()
                .filter(sent -> sent.message().equals(arrival.subject()))
                .findFirst()
                .or(() -> firstThatDiffersInBlankFields(candidates, arrival));
        found.ifPresent(waiting::remove);
        return found;
    }

    private static Optional<Sent> firstThatDiffersInBlankFields(List<Sent> candidates, TraceEvent arrival) {
        if (candidates.isEmpty()) {
            return Optional.empty();
        }
        String[] parts = BLANK_FIELD.split(arrival.subject().toString(), -1);
        return candidates.stream()
                .filter(sent -> parts.length > 1
                        && Arrays.stream(parts).allMatch(sent.text().get()::contains))
                .findFirst();
    }

    private static TraceEvent with(TraceEvent event, Address peer, Object subject) {
        return event.copy()
                .set(
                        event.kind(),
                        event.timeNanos(),
                        event.node(),
                        peer,
                        subject,
                        event.message(),
                        event.bytes(),
                        event.reason());
    }
}
