package dsim.scenarios.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.live.control.Contacts;
import dsim.live.control.HostControl;
import dsim.scenarios.live.judge.ReachedPeers;
import dsim.scenarios.live.plan.ThisMachine;
import dsim.scenarios.model.Group;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ObjLongConsumer;

/// Tells the user of a live command whom it has reached and what its observer warns of, while the run lasts.
public final class PeerWatch implements TraceSink {

    private static final long LOOK_EVERY_NANOS = Duration.ofSeconds(1).toNanos();
    private static final long SILENT_AFTER_NANOS = Duration.ofSeconds(3).toNanos();
    private static final int PEERS_MAX = 10_000;

    /// Trouble has lasted once so many looks in a row have seen it. Unlike time, looks do not pass while this process
    /// is stalled.
    private static final int LASTING_LOOKS = 5;

    private final AdvisingObserver observer;
    private final HostControl<?> host;
    private final ImmutableMap<String, Address> nodes;

    /// All peers that the observer has ever named, so that a peer still counts after the nodes have given up on it.
    private final Set<Address> known = new LinkedHashSet<>();

    /// The addresses from which messages have arrived, as events name them.
    private final Set<String> heard = new HashSet<>();

    private final Map<String, Long> firstSentAt = new HashMap<>();
    private List<String> printed = List.of();
    private int troubledLooks;

    /// Watches a run. Register this sink as a [listener][LiveRun#listener] of the run.
    ///
    /// @param nodes the addresses of the run's own nodes by their names
    public PeerWatch(AdvisingObserver observer, HostControl<?> host, ImmutableMap<String, Address> nodes) {
        this.observer = observer;
        this.host = host;
        this.nodes = nodes;
    }

    /// Looks at the run once a second, and prints trouble that lasts, and its end, with its time.
    public void printTo(ObjLongConsumer<String> output) {
        lookAt(LOOK_EVERY_NANOS, output);
    }

    private void lookAt(long nanos, ObjLongConsumer<String> output) {
        host.at(nanos, () -> {
            long now = host.nanos();
            Optional<ReachedPeers> reach = reach(now);
            boolean hadLasted = hasLasted();
            troubledLooks = reach.filter(ReachedPeers::isTroubled).isPresent() ? troubledLooks + 1 : 0;
            List<String> sentences = sentences(hadLasted || hasLasted() ? reach : Optional.empty());
            sentences.stream().filter(each -> !printed.contains(each)).forEach(each -> output.accept(each, now));
            printed = sentences;
            lookAt(now + LOOK_EVERY_NANOS, output);
        });
    }

    /// Whether peers have been unreachable for long enough to deserve advice.
    public boolean hasLasted() {
        return troubledLooks >= LASTING_LOOKS;
    }

    @Override
    public void on(TraceEvent event) {
        String peer = event.peer().host();
        if (event.kind() == TraceEvent.Kind.DELIVER && !nodes.containsKey(peer) && heard.size() < PEERS_MAX) {
            heard.add(peer);
        } else if (event.kind() == TraceEvent.Kind.SEND && firstSentAt.size() < PEERS_MAX) {
            firstSentAt.putIfAbsent(peer, event.timeNanos());
        }
    }

    private ImmutableList<String> sentences(Optional<ReachedPeers> reach) {
        return ImmutableList.<String>builder()
                .addAll(reach.map(it ->
                                it.sentences(hasLasted() || observer.failure().isPresent()))
                        .orElse(ImmutableList.of()))
                .addAll(observer.warnings())
                .build();
    }

    /// The state at a time since the run began; empty if the command runs no peer.
    public Optional<ReachedPeers> reach(long now) {
        return observer.peers().map(peers -> reach(peers, now));
    }

    private ReachedPeers reach(AdvisingObserver.Peers peers, long now) {
        peers.known().stream()
                .filter(peer -> !isOwn(peer))
                .limit(PEERS_MAX - known.size())
                .forEach(known::add);
        Contacts contacts = host.contacts();
        ImmutableMultiset.Builder<DisconnectReason> failures = ImmutableMultiset.builder();
        ImmutableMultiset.Builder<DisconnectCause.Kind> causes = ImmutableMultiset.builder();
        int reached = 0;
        int silent = 0;
        boolean isOverdue = false;
        for (Address peer : known) {
            long waited = now - firstSentAt.getOrDefault(peer.toString(), now);
            DisconnectReason failure = contacts.failed().get(peer);
            DisconnectCause cause = contacts.causes().get(peer);
            if (contacts.reached().contains(peer) || heard.contains(peer.toString())) {
                reached++;
                isOverdue |=
                        waited > peers.connectWithin().map(Duration::toNanos).orElse(Long.MAX_VALUE);
            } else if (cause != null) {
                causes.add(cause.kind());
            } else if (failure != null) {
                failures.add(failure);
            } else if (waited > SILENT_AFTER_NANOS) {
                silent++;
            }
        }
        boolean wasReached = contacts.hasAccepted()
                || (peers.connectWithin().isEmpty()
                        && known.stream().map(Address::toString).anyMatch(heard::contains));
        boolean arePeersLocal = known.stream().allMatch(ThisMachine::has);
        return new ReachedPeers(
                known.size(),
                reached,
                failures.build(),
                causes.build(),
                silent,
                wasReached,
                isOverdue && (observer.needsCaller() || !arePeersLocal),
                arePeersLocal,
                nodes.values().asList().getFirst());
    }

    private boolean isOwn(Address peer) {
        return nodes.containsValue(peer) || (nodes.containsKey(peer.host()) && peer.equals(Group.address(peer.host())));
    }
}
