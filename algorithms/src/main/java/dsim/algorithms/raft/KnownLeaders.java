package dsim.algorithms.raft;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.history.AgreementShare;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Raft's `election.agreement`.
final class KnownLeaders implements Metric {

    private static final ImmutableSet<Kind> KINDS =
            Sets.immutableEnumSet(Sets.union(STATE_CHANGES, ImmutableSet.of(Kind.SEND, Kind.DELIVER)));

    private final ImmutableMap<Address, LeaderView> views;
    private final Set<Address> running = new HashSet<>();
    private final AgreementShare share = new AgreementShare(() -> !running.isEmpty(), this::isAgreed);

    KnownLeaders(List<Address> nodes) {
        views = Maps.toMap(nodes, _ -> new LeaderView());
    }

    @Override
    public void on(TraceEvent event) {
        LeaderView view = views.get(event.node());
        if (view != null && update(view, event)) {
            share.on(event);
        }
    }

    /// Returns whether the event has changed which nodes run, or whom they follow.
    private boolean update(LeaderView view, TraceEvent event) {
        return switch (event.kind()) {
            case START -> {
                view.learn(event);
                yield running.add(event.node());
            }
            case RESUME -> running.add(event.node());
            case CRASH, PAUSE -> running.remove(event.node());
            case SEND, DELIVER, OBSERVATION -> view.learn(event);
            default -> false;
        };
    }

    private boolean isAgreed() {
        List<Optional<Address>> followed = views.entrySet().stream()
                .filter(node -> running.contains(node.getKey()))
                .map(node -> node.getValue().leader())
                .distinct()
                .toList();
        return followed.size() == 1
                && followed.getFirst().filter(running::contains).isPresent();
    }

    @Override
    public void onEndOfRun(long endNanos) {
        share.onEndOfRun(endNanos);
    }

    @Override
    public ImmutableSet<Kind> kinds() {
        return KINDS;
    }

    @Override
    public Measurement measurement() {
        return share.measurement();
    }
}
