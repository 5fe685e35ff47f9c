package dsim.algorithms.gossip.history;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/// The reports of dead peers, and their removals by seeds.
public final class Deaths implements TraceSink {
    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(
            TraceEvent.Kind.OBSERVATION,
            TraceEvent.Kind.CRASH,
            TraceEvent.Kind.TIMER,
            TraceEvent.Kind.SEND,
            TraceEvent.Kind.DELIVER);
    public static final int ROWS_MAX = 1000;
    public static final int DEATHS_TOLD = 4;

    /// A peer has declared a neighbour dead.
    ///
    /// @param misses the missed replies; 0 if a message of the neighbour has shown that it has restarted
    /// @param seeds the seeds to which the report was sent
    public record Report(long atNanos, String reporter, PeerId dead, int misses, Set<String> seeds) {}

    public record Removal(long atNanos, String seed, PeerId dead, Optional<String> reporter) {}

    private final ToIntFunction<Address> fatalMisses;

    private final List<Report> reports = new ArrayList<>();
    private final List<Removal> removals = new ArrayList<>();
    private final Set<PeerId> dead = new LinkedHashSet<>();
    private final Set<String> crashed = new HashSet<>();
    private final Set<String> rejoined = new HashSet<>();

    /// The latest report of each peer, to which its next messages to the seeds belong.
    private final Map<String, Report> latest = new HashMap<>();

    /// The sender of the report that a seed is handling.
    private Optional<String> reporter = Optional.empty();

    private boolean isCountingMisses;

    /// Creates the history of a run, with the number of missed replies after which each peer declares a neighbour dead.
    public Deaths(ToIntFunction<Address> fatalMisses) {
        this.fatalMisses = fatalMisses;
    }

    /// The missed replies after which a peer reports a neighbour; 0 if the peer sends no liveness requests.
    public int fatalMisses(Address peer) {
        return fatalMisses.applyAsInt(peer);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case TIMER -> isCountingMisses = event.subject() instanceof Liveness.Timer timer && timer.countsMisses();
            case DELIVER -> {
                isCountingMisses = false;
                reporter = event.subject() instanceof Liveness.Report report ? sender(event, report) : Optional.empty();
            }
            case SEND -> {
                if (event.subject() instanceof Liveness.Report) {
                    Optional.ofNullable(latest.get(event.node().host()))
                            .ifPresent(report -> report.seeds.add(event.peer().host()));
                }
            }
            case CRASH -> {
                rejoined.remove(event.node().host());
                crashed.add(event.node().host());
            }
            case OBSERVATION -> onObservation(event);
            default -> {}
        }
    }

    /// Empty if the report comes from another program, and its dialect does not name the sender.
    private Optional<String> sender(TraceEvent delivery, Liveness.Report report) {
        return report.author()
                .map(Address::name)
                .or(() -> Optional.of(delivery.peer().host()).filter(latest::containsKey));
    }

    private void onObservation(TraceEvent event) {
        if (event.subject() instanceof Joined && crashed.contains(event.node().host())) {
            rejoined.add(event.node().host());
        } else if (event.subject() instanceof DeclaredDead death) {
            Report report = new Report(
                    event.timeNanos(),
                    event.node().host(),
                    death.neighbour(),
                    isCountingMisses ? fatalMisses.applyAsInt(event.node()) : 0,
                    new TreeSet<>());
            latest.put(event.node().host(), report);
            add(reports, report, report.dead);
        } else if (event.subject() instanceof Removed removed) {
            add(
                    removals,
                    new Removal(event.timeNanos(), event.node().host(), removed.peer(), reporter),
                    removed.peer());
        }
    }

    /// The answer tells of the first dead peers, so all of their rows are kept.
    private <R> void add(List<R> rows, R row, PeerId peer) {
        dead.add(peer);
        if (rows.size() < ROWS_MAX || Iterables.contains(Iterables.limit(dead, DEATHS_TOLD), peer)) {
            rows.add(row);
        }
    }

    /// The first reports, oldest first.
    public List<Report> reports() {
        return reports;
    }

    /// The first removals, oldest first.
    public List<Removal> removals() {
        return removals;
    }

    /// The peers that were reported or removed, earliest first.
    public Set<PeerId> dead() {
        return dead;
    }

    /// The peers that have joined since their last crash.
    public Set<String> rejoined() {
        return rejoined;
    }
}
