package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.Comparators;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Finds the next peer that accepts a connection, without waiting for each dead address. The peers are called in order.
/// Each call gets a short head start, and then goes on side by side with the next call.
///
/// Source: RFC 8305, section 5. Departure: a long list shortens the head start, so that a blocked port is noticed soon.
///
/// The head start is at most 250 ms. With `--submit`, the client calls only one peer at a time. In a live run, the
/// addresses of a name whose lookup is slow come last.
final class Dialer {

    /// The head start of the latest call is over.
    record NextCall() implements BitcoinClient.Timer {}

    /// A peer has accepted the connection.
    record Accepted(Address peer) implements BitcoinClient.Timer {}

    private static final Duration HEAD_START_MAX = Duration.ofMillis(250);
    private static final Duration HEAD_START_MIN = Duration.ofMillis(10);
    private static final Duration CALL_ALL_WITHIN = Duration.ofSeconds(10);

    private final HostContext<BitcoinMessage, BitcoinClient.Timer> context;
    private final Consumer<Optional<Address>> onResult;
    private final Duration headStart;
    private final Deque<Address> untried;
    private final Set<Address> calling = new LinkedHashSet<>();
    private boolean isSearching;

    /// Creates a dialer for at least one peer.
    ///
    /// @param onResult gets the result of each [#search]: a connected peer, or nothing if no peer is left
    Dialer(
            Context<BitcoinMessage, BitcoinClient.Timer> context,
            List<Address> peers,
            Consumer<Optional<Address>> onResult) {
        this.context = HostContext.of(context);
        this.onResult = onResult;
        this.untried = new ArrayDeque<>(new LinkedHashSet<>(peers));
        Duration share = Duration.ofNanos(CALL_ALL_WITHIN.toNanos() / untried.size());
        this.headStart = Comparators.max(HEAD_START_MIN, Comparators.min(share, HEAD_START_MAX));
    }

    void search() {
        isSearching = true;
        callNext();
    }

    private void callNext() {
        Address peer = untried.poll();
        if (peer != null) {
            calling.add(peer);
            context.emit(new ClientObservation.Connecting(peer));
            context.connect(peer, new Accepted(peer));
            context.setTimer(new NextCall(), headStart);
        } else if (calling.isEmpty()) {
            finish(Optional.empty());
        }
    }

    private void finish(Optional<Address> result) {
        isSearching = false;
        context.cancelTimer(new NextCall());
        onResult.accept(result);
    }

    void onTimer(BitcoinClient.Timer timer) {
        if (timer instanceof Accepted accepted) {
            onAccepted(accepted.peer());
        } else {
            callNext();
        }
    }

    /// A peer that is not needed yet would hang up on a silent client. So the next search calls it again, before all
    /// others.
    private void onAccepted(Address peer) {
        calling.remove(peer);
        if (isSearching) {
            finish(Optional.of(peer));
        } else {
            context.close(peer);
            untried.addFirst(peer);
        }
    }

    void onDisconnect(Address peer, DisconnectReason why) {
        if (calling.remove(peer)) {
            context.emit(PeerConnection.notOpened(peer, why, context.disconnectCause()));
            if (isSearching) {
                callNext();
            }
        }
    }

    /// Gives up the calls that are still unanswered.
    void close() {
        calling.forEach(context::close);
        calling.clear();
    }
}
