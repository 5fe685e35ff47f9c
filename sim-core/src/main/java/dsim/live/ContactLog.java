package dsim.live;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.live.control.Contacts;
import io.netty.channel.Channel;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Collects the [Contacts] of a host.
@SuppressWarnings("FutureReturnValueIgnored") // adding a listener cannot fail
final class ContactLog {

    /// Other programs decide to which addresses a node connects, so their number is limited.
    private static final int ADDRESSES_MAX = 10_000;

    private final Set<Address> reached = new LinkedHashSet<>();
    private final Map<Address, DisconnectReason> failed = new LinkedHashMap<>();
    private final Map<Address, DisconnectCause> causes = new LinkedHashMap<>();
    private final Set<Channel> outgoing = new LinkedHashSet<>();
    private boolean hasAccepted;

    void onConnecting(Channel channel) {
        outgoing.add(channel);
        channel.closeFuture().addListener(_ -> outgoing.remove(channel));
    }

    void onConnected(Address peer) {
        if (reached.size() < ADDRESSES_MAX) {
            reached.add(peer);
        }
    }

    void onNotConnected(Address peer, DisconnectReason reason, Optional<DisconnectCause> cause) {
        if (failed.size() < ADDRESSES_MAX) {
            failed.put(peer, reason);
            cause.ifPresentOrElse(known -> causes.put(peer, known), () -> causes.remove(peer));
        }
    }

    /// A connection from another node of this host does not show that other programs can connect.
    void onAccepted(InetSocketAddress from) {
        hasAccepted = hasAccepted || outgoing.stream().noneMatch(own -> from.equals(own.localAddress()));
    }

    Contacts contacts() {
        return new Contacts(
                ImmutableSet.copyOf(reached), ImmutableMap.copyOf(failed), ImmutableMap.copyOf(causes), hasAccepted);
    }
}
