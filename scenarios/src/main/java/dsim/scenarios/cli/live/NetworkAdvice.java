package dsim.scenarios.cli.live;

import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.live.control.Contacts;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Advises a user whose messages never got as far as the other program, because of their size, a name, a route or a
/// firewall.
final class NetworkAdvice implements TraceSink {

    private static final String UNKNOWN_NAME =
            "This machine cannot resolve the host name. Check its spelling, and your network connection";

    /// So many machines are hardly all down.
    private static final int BLOCKED_ADDRESSES_MIN = 10;

    private static final int RECEIVERS_MAX = 1000;

    /// For each other program, the number of messages to it that have left this machine.
    private final Map<Address, Long> sent = new LinkedHashMap<>();

    private Optional<String> onUnsentDatagrams = Optional.empty();
    private boolean hasOversize;

    @Override
    public void on(TraceEvent event) {
        Address peer = event.peer();
        if (event.kind() == TraceEvent.Kind.SEND && isOtherProgram(peer) && sent.size() < RECEIVERS_MAX) {
            sent.merge(peer, 1L, Long::sum);
        } else if (event.kind() == TraceEvent.Kind.DROP) {
            sent.computeIfPresent(peer, (_, count) -> count - 1);
            if (event.reason().equals(DropReason.CUT.toString())) {
                onUnsentDatagrams = Optional.of(DisconnectCause.Kind.NO_ROUTE.advice());
            } else if (event.reason().equals(DropReason.NO_SUCH_NODE.toString()) && peer.port() != 0) {
                onUnsentDatagrams = Optional.of(UNKNOWN_NAME);
            }
            hasOversize |= event.reason().equals(DropReason.OVERSIZE.toString());
        }
    }

    /// Events name the nodes of the run by their names, and other programs by their whole address.
    private static boolean isOtherProgram(Address peer) {
        return peer.host().contains(":");
    }

    /// The first address to which a message has left this machine.
    Optional<Address> firstReceiver() {
        return sent.entrySet().stream()
                .filter(each -> each.getValue() > 0)
                .map(each -> Address.parse(each.getKey().host()))
                .findFirst();
    }

    /// If one address of a name had a route, it does not matter that its IPv6 addresses had none.
    private Optional<String> onDatagrams() {
        if (hasOversize) {
            return Optional.of(
                    "A message was too large. A UDP datagram holds at most 65,507 bytes over IPv4, so send less");
        }
        return firstReceiver().isPresent() ? Optional.empty() : onUnsentDatagrams;
    }

    /// The advice if no connection has opened, although many addresses with the same port had a route.
    static Optional<String> onFirewall(Contacts contacts) {
        Multiset<Integer> ports = LinkedHashMultiset.create();
        contacts.failed().forEach((peer, reason) -> {
            DisconnectCause cause = contacts.causes().get(peer);
            if (cause == null ? reason != DisconnectReason.UNRESOLVED : cause.kind() == DisconnectCause.Kind.NO_HOST) {
                ports.add(peer.port());
            }
        });
        return ports.entrySet().stream()
                .filter(port -> port.getCount() >= BLOCKED_ADDRESSES_MIN
                        && contacts.reached().isEmpty())
                .map(port -> "A firewall probably blocks port " + port.getElement()
                        + ", because no address accepts a connection. Try another network")
                .findFirst();
    }

    /// The advice without its last full stop. It is empty if any address has refused or timed out, because that address
    /// had a route.
    Optional<String> of(Contacts contacts) {
        if (contacts.failed().isEmpty()) {
            return onDatagrams();
        }
        boolean hadRoute = contacts.failed().entrySet().stream()
                .anyMatch(each -> each.getValue() != DisconnectReason.UNRESOLVED
                        && !contacts.causes().containsKey(each.getKey()));
        return hadRoute
                ? Optional.empty()
                : Optional.of(contacts.causes().values().stream()
                        .map(cause -> cause.kind().advice())
                        .findFirst()
                        .orElse(UNKNOWN_NAME));
    }
}
