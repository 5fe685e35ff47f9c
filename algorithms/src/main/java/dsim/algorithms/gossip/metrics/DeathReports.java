package dsim.algorithms.gossip.metrics;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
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
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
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
    private static final int REPORTS_TOLD = 2;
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
            case CRASH -> lists.remove(event.node().host());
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

    /** The first dead peer is the example of the answer, so all of its rows are kept. */
    private <R> void add(List<R> rows, R row, PeerId peer) {
        dead.add(peer);
        if (rows.size() < ROWS_MAX || peer.equals(dead.iterator().next())) {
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

    /** The story of the first dead peer, and the number of all dead peers. */
    public Answer answer() {
        if (dead.isEmpty()) {
            return Answer.of();
        }
        PeerId first = dead.iterator().next();
        List<Report> own =
                reports.stream().filter(report -> report.dead.equals(first)).toList();
        List<String> sentences = new ArrayList<>();
        long others = dead.stream().map(PeerId::address).distinct().count() - 1;
        own.stream().limit(others == 0 ? REPORTS_TOLD : 1).map(this::inWords).forEach(sentences::add);
        if (others > 0) {
            if (removals.stream().anyMatch(removal -> removal.dead.equals(first))) {
                sentences.add(removalOf(first));
            }
            sentences.add("In all, " + Numbers.counted(others + 1, "peer") + " are reported dead.");
            return Answer.of(String.join(" ", sentences));
        }
        List<String> later = own.stream()
                .skip(sentences.size())
                .map(Report::reporter)
                .distinct()
                .toList();
        if (!later.isEmpty()) {
            sentences.add("It is also reported by " + listed(later) + ".");
        }
        sentences.add((removalOf(first) + " " + remainingEntries(first, own)).strip());

        return Answer.of(sentences.toArray(String[]::new));
    }

    private String inWords(Report report) {
        String peer = report.dead.address().name();
        return "At " + time(report.atNanos) + ", " + report.reporter
                + (report.misses == 0
                        ? " learns that " + peer + " has restarted"
                        : " has missed " + replies(report.misses) + " from " + peer)
                + (report.seeds.isEmpty()
                        ? ", and declares it dead."
                        : ", and reports it dead to " + listed(ImmutableList.copyOf(report.seeds)) + ".");
    }

    /** Empty if the seeds run in other programs, where their lists cannot be seen. */
    private String removalOf(PeerId peer) {
        List<Removal> own =
                removals.stream().filter(removal -> removal.dead.equals(peer)).toList();
        String name = peer.address().name();
        if (own.isEmpty()) {
            return lists.isEmpty() ? "" : "No seed removes " + name + ".";
        }
        List<String> seeds = own.stream().map(Removal::seed).distinct().toList();
        return listed(seeds)
                + (seeds.size() == 1 ? " removes " : " remove ")
                + name
                + (reports.isEmpty() ? ", which " + own.get(0).reporter.orElse("a peer") + " reported dead." : ".");
    }

    /** A peer registers with only some seeds, and its neighbours report to their own seeds. So a seed may never learn of its death. */
    private String remainingEntries(PeerId peer, List<Report> about) {
        List<String> seeds = ImmutableList.copyOf(Maps.filterValues(lists, list -> list.containsKey(peer.address()))
                .keySet());
        if (seeds.isEmpty()) {
            return lists.size() > 1 ? "No seed lists it at the end." : "";
        }
        boolean isBack = lists.values().stream()
                .anyMatch(list -> !list.getOrDefault(peer.address(), peer).equals(peer));
        if (isBack) {
            return peer.address().name() + " has registered again.";
        }
        boolean isUntold = !about.isEmpty()
                && about.stream().flatMap(report -> report.seeds.stream()).noneMatch(seeds::contains);
        return isUntold
                ? "Nobody tells " + listed(seeds) + ", where it stays listed."
                : "At the end, it is listed by " + listed(seeds) + ".";
    }

    static String replies(int count) {
        return count + (count == 1 ? " reply" : " replies");
    }

    private static String time(long nanos) {
        return Numbers.grouped(nanos / 1e9, 1) + "\u00a0s";
    }

    static String listed(List<String> all) {
        int head = Math.min(all.size(), NAMES_MAX) - 1;
        String last = all.size() > NAMES_MAX ? Numbers.counted(all.size() - head, "other") : all.get(head);
        return head == 0 ? last : String.join(", ", all.subList(0, head)) + " and " + last;
    }
}
