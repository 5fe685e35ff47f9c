package dsim.algorithms.raft;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.history.AgreementShare;
import dsim.algorithms.raft.RaftMessage.AppendEntries;
import dsim.algorithms.raft.RaftMessage.OfTerm;
import dsim.algorithms.raft.RaftObservation.BecameLeader;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Raft's {@code election.agreement}. A follower does not report its leader, so this metric reads the leader from the messages. */
final class KnownLeaders implements Metric {

    private static final ImmutableSet<Kind> KINDS =
            Sets.immutableEnumSet(Sets.union(STATE_CHANGES, ImmutableSet.of(Kind.SEND, Kind.DELIVER)));

    /** The term of a node, and the leader of that term if the node knows it. */
    private static final class View {
        private long term;
        private Optional<Address> leader = Optional.empty();
    }

    private final ImmutableMap<Address, View> views;
    private final Set<Address> running = new HashSet<>();
    private final AgreementShare share = new AgreementShare(() -> !running.isEmpty(), this::isAgreed);

    KnownLeaders(List<Address> nodes) {
        views = Maps.toMap(nodes, node -> new View());
    }

    @Override
    public void on(TraceEvent event) {
        View view = views.get(event.node());
        if (view != null && update(view, event)) {
            share.on(event);
        }
    }

    /** Returns whether the event has changed which nodes run, or whom they follow. */
    private boolean update(View view, TraceEvent event) {
        return switch (event.kind()) {
            case START -> {
                view.leader = Optional.empty();
                yield running.add(event.node());
            }
            case RESUME -> running.add(event.node());
            case CRASH, PAUSE -> running.remove(event.node());
            case SEND, DELIVER, OBSERVATION -> learn(view, event);
            default -> false;
        };
    }

    private static boolean learn(View view, TraceEvent event) {
        Optional<Address> before = view.leader;
        if (event.subject() instanceof OfTerm message && message.term() > view.term) {
            view.term = message.term();
            view.leader = Optional.empty();
        }
        if (event.subject() instanceof BecameLeader) {
            view.leader = Optional.of(event.node());
        } else if (event.kind() == Kind.DELIVER
                && event.subject() instanceof AppendEntries entries
                && entries.term() == view.term) {
            view.leader = Optional.of(event.peer());
        }
        return !view.leader.equals(before);
    }

    private boolean isAgreed() {
        List<Optional<Address>> followed = views.entrySet().stream()
                .filter(node -> running.contains(node.getKey()))
                .map(node -> node.getValue().leader)
                .distinct()
                .toList();
        return followed.size() == 1 && followed.get(0).filter(running::contains).isPresent();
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
