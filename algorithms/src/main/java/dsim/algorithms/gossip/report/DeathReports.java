package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.document.WordList;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

/** Tells who has missed the replies of which peer, which seeds were told, and which seeds have removed that peer. */
public final class DeathReports implements ReportObserver {

    private static final ImmutableSet<TraceEvent.Kind> KINDS = Sets.immutableEnumSet(
            TraceEvent.Kind.OBSERVATION,
            TraceEvent.Kind.CRASH,
            TraceEvent.Kind.TIMER,
            TraceEvent.Kind.SEND,
            TraceEvent.Kind.DELIVER);
    private static final int ROWS_MAX = 1000;
    private static final int DEATHS_TOLD = 4;
    private static final int NAMES_MAX = 4;

    /**
     * A peer has declared a neighbour dead.
     *
     * @param misses the missed replies; 0 if a message of the neighbour has shown that it has restarted
     * @param seeds the seeds to which the report was sent
     */
    private record Report(long atNanos, String reporter, PeerId dead, int misses, Set<String> seeds) {}

    private record Removal(long atNanos, String seed, PeerId dead, Optional<String> reporter) {}

    private final ToIntFunction<Address> fatalMisses;

    private final List<Report> reports = new ArrayList<>();
    private final List<Removal> removals = new ArrayList<>();
    private final Set<PeerId> dead = new LinkedHashSet<>();
    private final Set<String> crashed = new HashSet<>();

    /** The peers that have joined since their last crash. */
    private final Set<String> rejoined = new HashSet<>();

    /** The latest report of each peer, to which its next messages to the seeds belong. */
    private final Map<String, Report> latest = new HashMap<>();

    /** The sender of the report that a seed is handling. */
    private Optional<String> reporter = Optional.empty();

    private boolean isCountingMisses;

    /** The peers that each running seed of this run lists. */
    private final Map<String, Map<Address, PeerId>> lists = new TreeMap<>();

    /** Creates the observer of a run, with the number of missed replies after which each peer declares a neighbour dead. */
    public DeathReports(ToIntFunction<Address> fatalMisses) {
        this.fatalMisses = fatalMisses;
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    @Override
    public boolean readsSizes() {
        return false;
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
                lists.remove(event.node().host());
                rejoined.remove(event.node().host());
                crashed.add(event.node().host());
            }
            case OBSERVATION -> onObservation(event);
            default -> {}
        }
    }

    /** Empty if the report comes from another program, and its dialect does not name the sender. */
    private Optional<String> sender(TraceEvent delivery, Liveness.Report report) {
        return report.author()
                .map(Address::name)
                .or(() -> Optional.of(delivery.peer().host()).filter(latest::containsKey));
    }

    private void onObservation(TraceEvent event) {

        if (event.subject() instanceof Registered registered) {
            listOf(event.node()).put(registered.peer().address(), registered.peer());
        } else if (event.subject() instanceof Joined
                && crashed.contains(event.node().host())) {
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
            listOf(event.node()).remove(removed.peer().address());
            add(
                    removals,
                    new Removal(event.timeNanos(), event.node().host(), removed.peer(), reporter),
                    removed.peer());
        }
    }

    private Map<Address, PeerId> listOf(Address seed) {
        return lists.computeIfAbsent(seed.host(), first -> new HashMap<>());
    }

    /** The answer tells of the first dead peers, so all of their rows are kept. */
    private <R> void add(List<R> rows, R row, PeerId peer) {
        dead.add(peer);
        if (rows.size() < ROWS_MAX || Iterables.contains(Iterables.limit(dead, DEATHS_TOLD), peer)) {
            rows.add(row);
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return ImmutableList.of(
                Table.of(
                                "deathReports",
                                reports.size() < ROWS_MAX ? "Reports of dead peers" : "The first reports of dead peers",
                                reports)
                        .with(Column.numbers("at", "time", "s"), report -> new Value.Time(report.atNanos))
                        .words("reporter", "reporter", Report::reporter)
                        .words(
                                "dead",
                                "dead peer",
                                report -> report.dead.address().name())
                        .numbers("misses", "missed replies", Report::misses)
                        .words("seeds", "seeds told", report -> String.join(", ", report.seeds))
                        .build(),
                Table.of(
                                "seedRemovals",
                                removals.size() < ROWS_MAX ? "Removals by seeds" : "The first removals by seeds",
                                removals)
                        .with(Column.numbers("at", "time", "s"), removal -> new Value.Time(removal.atNanos))
                        .words("seed", "seed", Removal::seed)
                        .words(
                                "dead",
                                "dead peer",
                                removal -> removal.dead.address().name())
                        .words("reporter", "reporter", Removal::reporter)
                        .build(),
                answer());
    }

    /** A sentence for each dead peer. Many dead peers share one sentence. */
    public Answer answer() {

        List<String> sentences = new ArrayList<>();
        if (dead.size() > DEATHS_TOLD) {
            List<String> peers =
                    dead.stream().map(peer -> peer.address().name()).distinct().toList();
            sentences.add("In all, " + Numbers.counted(peers.size(), "peer") + (peers.size() == 1 ? " is" : " are")
                    + " reported dead: " + listed(peers) + ".");
        } else {
            dead.forEach(peer -> sentences.add(story(peer)));
        }
        Set<String> unnoticed = new TreeSet<>(rejoined);
        dead.forEach(peer -> unnoticed.remove(peer.address().host()));
        if (!unnoticed.isEmpty()) {
            sentences.add("Nobody reports " + listed(ImmutableList.copyOf(unnoticed))
                    + " dead, before or after the restart.");
        }
        return Answer.of(sentences.toArray(String[]::new));
    }

    private String story(PeerId peer) {
        List<Report> about =
                reports.stream().filter(report -> report.dead.equals(peer)).toList();
        List<Removal> removed =
                removals.stream().filter(removal -> removal.dead.equals(peer)).toList();
        String reporters = about.isEmpty() ? removed.get(0).reporter.orElse("a peer") : reporters(about);
        // The lists of seeds in other programs cannot be seen.
        boolean areSeedsKnown = !lists.isEmpty() || !removed.isEmpty();
        return peer.address().name() + " is reported dead by " + reporters
                + (areSeedsKnown ? "; " + removal(removed) + remainingEntries(peer, about) : "") + ".";
    }

    private static String reporters(List<Report> about) {
        Report first = about.get(0);
        List<String> names = about.stream().map(Report::reporter).distinct().toList();
        return listed(names)
                + (names.size() > 1 ? ", first at " : " at ")
                + time(first.atNanos)
                + (first.misses == 0
                        ? ", when its restart is noticed"
                        : ", after " + first.misses + (first.misses == 1 ? " missed reply" : " missed replies"));
    }

    private static String removal(List<Removal> removed) {
        List<String> seeds =
                removed.stream().map(Removal::seed).distinct().sorted().toList();
        return (seeds.isEmpty() ? "no seed" : listed(seeds)) + (seeds.size() > 1 ? " remove it" : " removes it");
    }

    /** A peer registers with only some seeds, and its neighbours report to their own seeds. So a seed may never learn of its death. */
    private String remainingEntries(PeerId peer, List<Report> about) {
        List<String> seeds = ImmutableList.copyOf(Maps.filterValues(lists, list -> list.containsKey(peer.address()))
                .keySet());
        if (seeds.isEmpty()) {
            return lists.size() > 1 ? ", and no running seed lists it at the end" : "";
        }
        boolean isBack = rejoined.contains(peer.address().host())
                || lists.values().stream()
                        .anyMatch(
                                list -> !list.getOrDefault(peer.address(), peer).equals(peer));
        if (isBack) {
            return ", and it has registered again";
        }
        boolean isUntold = !about.isEmpty()
                && about.stream().flatMap(report -> report.seeds.stream()).noneMatch(seeds::contains);
        return isUntold
                ? ", and nobody tells " + listed(seeds) + ", where it stays listed"
                : ", and it stays listed at " + listed(seeds);
    }

    static String replies(int count) {
        return count + (count == 1 ? " reply" : " replies");
    }

    private static String time(long nanos) {
        return Numbers.grouped(nanos / 1e9, 1) + "\u00a0s";
    }

    static String listed(List<String> all) {
        return WordList.of(all, NAMES_MAX);
    }
}
