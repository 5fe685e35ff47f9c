package dsim.algorithms.gossip.report;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithms.gossip.protocol.GossipCopy;
import dsim.document.Numbers;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Follows the next message of one peer, and sketches its way when no copy is under way. Further copies may still wait
/// at a peer.
final class Spread {

    private final GossipAppearances overlay;

    /// The peers that the message has reached, each with the sender of its first copy.
    private final Map<String, String> senders = new LinkedHashMap<>();

    private final Multiset<String> duplicates = HashMultiset.create();

    /// The messages that have appeared so far. A peer that sends a new message is its origin.
    private final Set<Object> known = new HashSet<>();

    private Optional<Address> followed = Optional.empty();
    private Optional<Object> message = Optional.empty();
    private int underWay;
    private boolean isAnnounced;
    private boolean isSketched;

    /// When the latest peer got its first copy. It may still forward the message at that instant.
    private long forwardingNanos;

    Spread(GossipAppearances overlay) {
        this.overlay = overlay;
    }

    void follow(Address peer) {
        followed = Optional.of(peer);
    }

    void on(TraceEvent event) {
        if (isSketched || !(event.subject() instanceof GossipCopy copy)) {
            return;
        }
        boolean isNew = message.isEmpty() && known.add(copy.original());
        if (isNew && event.kind() == TraceEvent.Kind.SEND && isAtOrigin(event)) {
            message = Optional.of(copy.original());
        }
        if (message.equals(Optional.of(copy.original()))) {
            count(event);
        }
    }

    /// The origin's new look, if the spreading has begun or come to rest since the last call.
    ImmutableMap<Address, Appearance> news(long nanos) {
        if (isSketched || message.isEmpty()) {
            return ImmutableMap.of();
        }
        Address origin = followed.orElseThrow();
        if (!isAnnounced) {
            isAnnounced = true;
            return ImmutableMap.of(origin, overlay.of(origin).news(origin.host() + " spreads a new message"));
        }
        if (senders.isEmpty() || underWay > 0 || nanos == forwardingNanos) {
            return ImmutableMap.of();
        }
        isSketched = true;
        return ImmutableMap.of(origin, overlay.of(origin).stages(List.of(sketch(origin))));
    }

    private boolean isAtOrigin(TraceEvent event) {
        return followed.equals(Optional.of(event.node()));
    }

    private void count(TraceEvent copy) {
        boolean isNew = copy.kind() == TraceEvent.Kind.SEND || copy.kind() == TraceEvent.Kind.DUPLICATE;
        underWay += isNew ? 1 : -1;
        if (copy.kind() == TraceEvent.Kind.DELIVER) {
            String receiver = copy.node().host();
            if (isAtOrigin(copy) || senders.containsKey(receiver)) {
                duplicates.add(receiver);
            } else {
                senders.put(receiver, copy.peer().host());
                forwardingNanos = copy.timeNanos();
            }
        }
    }

    private Appearance sketch(Address origin) {
        List<String> peers = Stream.concat(Stream.of(origin.host()), senders.keySet().stream())
                .limit(GossipAppearances.SKETCHED_MAX)
                .toList();
        String title =
                peers.size() > senders.size() ? "The way of the message" : "The first peers on the way of the message";
        Table way = Table.of("", title, peers)
                .words("", "peer", peer -> peer)
                .words("", "first copy from", peer -> senders.getOrDefault(peer, "–"))
                .words("", "duplicates", peer -> String.valueOf(duplicates.count(peer)))
                .build();
        return overlay.of(origin)
                .news(origin.host() + "'s message has reached " + Numbers.counted(senders.size(), "other peer")
                        + " so far. Peers forward only the first copy, and have stopped "
                        + Numbers.counted(duplicates.size(), "duplicate"))
                .sketch(way, 0);
    }
}
