package dsim.scenarios.program.check;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.algorithm.Aggregate;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.gossip.history.DeathWords;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The crashes of peers, and the reports that rules with `unlink` have read.
///
/// Programs often repeat a report, for example once for each seed. So a report counts only once, until its author links
/// to the peer again or the peer crashes again. A report may also come shortly after the peer's restart, because the
/// missed replies came before it.
final class ProgramDeaths implements StateSink {

    static final Aggregate<ProgramDeaths> AGGREGATE = new Aggregate<>(ProgramDeaths::new);

    /// How long after a restart a report may still mean the crash. The rule of the gossip lab needs up to 52 s.
    private static final long LATE_REPORT_NANOS_MAX = Duration.ofMinutes(1).toNanos();

    /// One crash of a peer.
    static final class Crash {
        final String peer;
        final long atNanos;

        /// The time of each node's report, earliest first.
        final Map<String, Long> reports = new LinkedHashMap<>();

        /// The neighbours that have run since the crash, or since they linked to the dead peer.
        private final Set<String> watchers = new HashSet<>();

        private long restartNanos = Long.MAX_VALUE;

        private Crash(String peer, long atNanos) {
            this.peer = peer;
            this.atNanos = atNanos;
        }

        boolean isReported() {
            return !reports.isEmpty();
        }

        /// Whether a neighbour is left to notice the crash.
        boolean isWatched() {
            return !watchers.isEmpty();
        }

        boolean hasRestarted() {
            return restartNanos != Long.MAX_VALUE;
        }
    }

    /// A report about a peer that was running.
    record FalseDeath(TraceEvent report, String peer) {
        String clause() {
            return DeathWords.falseDeath(report.node().host(), peer);
        }
    }

    private final ProgramOverlay overlay;
    private final boolean hasLinkRule;

    /// The links that neither end has given up. Only such a link obliges a peer to report a crash.
    private final ReportedLinks watchedLinks = new ReportedLinks();

    /// The nodes with a rule for `unlink`.
    private final Set<String> reporters = new LinkedHashSet<>();

    private final Set<String> running = new HashSet<>();
    private final Set<String> linked = new HashSet<>();
    private final List<Crash> crashes = new ArrayList<>();
    private final Map<String, Crash> lastCrashes = new HashMap<>();

    /// For each peer, the nodes that have given it up.
    private final SetMultimap<String, String> givenUpBy = LinkedHashMultimap.create();

    /// The first false report about each peer, earliest first.
    private final Map<String, FalseDeath> falseDeaths = new LinkedHashMap<>();

    private ProgramDeaths(SharedAggregates run) {
        overlay = run.of(ProgramOverlay.AGGREGATE);
        hasLinkRule = run.groups(ProgramSettings.class).stream()
                .anyMatch(group -> group.config().has(WatchRule.Key.LINK));
        ProgramAlgorithm.reporting(WatchRule.Key.UNLINK, run.groups(ProgramSettings.class))
                .forEach(node -> reporters.add(node.host()));
    }

    @Override
    public void on(TraceEvent event) {
        String node = event.node().host();
        watchedLinks.on(event);
        if (event.subject() instanceof ProgramObservation.Unlinked link) {
            watchedLinks.withdraw(link.node(), node);
        }
        if (event.kind() == TraceEvent.Kind.START) {
            running.add(node);
            lastCrashOf(node).ifPresent(crash -> crash.restartNanos = event.timeNanos());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            onCrash(node, event.timeNanos());
        } else if (event.subject() instanceof ProgramObservation.Exited) {
            onStop(node);
        } else if (event.subject() instanceof ProgramObservation.Linked link) {
            linked.add(node);
            linked.add(link.node());
            givenUpBy.remove(link.node(), node);
            if (running.contains(node)) {
                lastCrashOf(link.node()).ifPresent(crash -> crash.watchers.add(node));
            }
        } else if (event.subject() instanceof ProgramObservation.Unlinked link
                && !link.node().equals(node)
                && givenUpBy.put(link.node(), node)) {
            onReport(event, link.node());
        } else if (event.subject() instanceof ProgramObservation.UnlinkedEarlier link) {
            lastCrashOf(link.node()).ifPresent(crash -> crash.reports.putIfAbsent(node, event.timeNanos()));
        }
    }

    private Optional<Crash> lastCrashOf(String peer) {
        return Optional.ofNullable(lastCrashes.get(peer));
    }

    private void onStop(String node) {
        running.remove(node);
        lastCrashes.values().forEach(crash -> crash.watchers.remove(node));
    }

    private void onCrash(String node, long nowNanos) {
        boolean isPeer = running.contains(node) && (overlay.isPeer(node) || (reporters.contains(node) && !hasLinkRule));
        onStop(node);
        if (isPeer) {
            Crash crash = new Crash(node, nowNanos);
            running.stream()
                    .filter(other -> hasLinkRule ? watchedLinks.areLinked(node, other) : reporters.contains(other))
                    .forEach(crash.watchers::add);
            crashes.add(crash);
            lastCrashes.put(node, crash);
            givenUpBy.removeAll(node);
        }
    }

    private void onReport(TraceEvent report, String peer) {
        String reporter = report.node().host();
        Optional<Crash> crash = lastCrashOf(peer)
                .filter(last -> !last.reports.containsKey(reporter))
                .filter(last -> report.timeNanos() - last.restartNanos <= LATE_REPORT_NANOS_MAX);
        if (crash.isPresent()) {
            crash.get().reports.put(reporter, report.timeNanos());
        } else if (running.contains(peer)) {
            falseDeaths.putIfAbsent(peer, new FalseDeath(report.copy(), peer));
        }
    }

    boolean hasUnlinkRule() {
        return !reporters.isEmpty();
    }

    /// The crashes of peers, earliest first.
    List<Crash> crashes() {
        return crashes;
    }

    /// The crashes of the peers that are still down, and that nobody has reported.
    List<Crash> unreported() {
        return crashes.stream()
                .filter(crash -> !crash.isReported() && !crash.hasRestarted())
                .toList();
    }

    List<FalseDeath> falseDeaths() {
        return List.copyOf(falseDeaths.values());
    }

    /// The number of peers that have had a neighbour. Without a rule for `link`, all peers count as neighbours.
    int linkedPeers() {
        if (hasLinkRule) {
            return linked.size();
        }
        return reporters.size() > 1 ? reporters.size() : 0;
    }
}
