package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.gossip.history.DeathWords;
import dsim.algorithms.gossip.history.Deaths;
import dsim.algorithms.gossip.history.Deaths.Removal;
import dsim.algorithms.gossip.history.Deaths.Report;
import dsim.algorithms.gossip.history.SeedEntries;
import dsim.algorithms.gossip.protocol.PeerId;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Emphasis;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Tells who has missed the replies of which peer, which seeds were told, and which seeds have removed that peer.
public record DeathReports(Deaths deaths, SeedEntries entries) implements PassiveObserver {

    @Override
    public ImmutableList<Section> sections() {
        List<Report> reports = deaths.reports();
        List<Removal> removals = deaths.removals();
        return ImmutableList.of(
                Table.of(
                                "deathReports",
                                reports.size() < Deaths.ROWS_MAX
                                        ? "Reports of dead peers"
                                        : "The first reports of dead peers",
                                reports)
                        .with(Column.numbers("at", "time", "s"), report -> new Value.Time(report.atNanos()))
                        .words("reporter", "reporter", Report::reporter)
                        .words("dead", "dead peer", report -> report.dead().name())
                        .numbers("misses", "missed replies", Report::misses)
                        .words("seeds", "seeds told", report -> String.join(", ", report.seeds()))
                        .build(),
                Table.of(
                                "seedRemovals",
                                removals.size() < Deaths.ROWS_MAX ? "Removals by seeds" : "The first removals by seeds",
                                removals)
                        .with(Column.numbers("at", "time", "s"), removal -> new Value.Time(removal.atNanos()))
                        .words("seed", "seed", Removal::seed)
                        .words("dead", "dead peer", removal -> removal.dead().name())
                        .words("reporter", "reporter", Removal::reporter)
                        .build(),
                answer());
    }

    /// A sentence for each dead peer. Many dead peers share one sentence.
    public Answer answer() {
        Set<PeerId> dead = deaths.dead();

        List<Answer> parts = new ArrayList<>();
        if (dead.size() > Deaths.DEATHS_TOLD) {
            List<String> peers = dead.stream().map(PeerId::name).distinct().toList();
            parts.add(Answer.of(DeathWords.manyReported(peers)));
        } else {
            dead.forEach(peer -> parts.add((staysListed(peer) ? Emphasis.PROBLEM : Emphasis.PLAIN).of(story(peer))));
        }
        Set<String> unnoticed = new TreeSet<>(deaths.rejoined());
        dead.forEach(peer -> unnoticed.remove(peer.address().host()));
        parts.add(Answer.of(DeathWords.unnoticedRestarts(ImmutableList.copyOf(unnoticed))));
        return Answer.in(parts);
    }

    /// Whether a running seed still lists a dead peer.
    private boolean staysListed(PeerId peer) {
        return entries.ofRunningSeeds().values().stream().anyMatch(list -> list.containsValue(peer));
    }

    private String story(PeerId peer) {
        List<Report> about = deaths.reports().stream()
                .filter(report -> report.dead().equals(peer))
                .toList();
        List<Removal> removed = deaths.removals().stream()
                .filter(removal -> removal.dead().equals(peer))
                .toList();
        String reporters = about.isEmpty() ? removed.getFirst().reporter().orElse("a peer") : reporters(about);
        // The lists of seeds in other programs cannot be seen.
        boolean areSeedsKnown = !entries.ofRunningSeeds().isEmpty() || !removed.isEmpty();
        return peer.name() + " is reported dead by " + reporters
                + (areSeedsKnown ? "; " + removal(removed) + remainingEntries(peer, about) : "") + ".";
    }

    private static String reporters(List<Report> about) {
        Report first = about.getFirst();
        List<String> names = about.stream().map(Report::reporter).distinct().toList();
        String reporters = DeathWords.reporters(names, first.atNanos());
        if (first.misses() == 0) {
            return reporters + ", when its restart is noticed";
        }
        return reporters + ", after " + first.misses() + (first.misses() == 1 ? " missed reply" : " missed replies");
    }

    private static String removal(List<Removal> removed) {
        List<String> seeds =
                removed.stream().map(Removal::seed).distinct().sorted().toList();
        return (seeds.isEmpty() ? "no seed" : DeathWords.listed(seeds))
                + (seeds.size() > 1 ? " remove it" : " removes it");
    }

    /// A peer registers with only some seeds, and its neighbours report to their own seeds. So a seed may never learn
    /// of its death.
    private String remainingEntries(PeerId peer, List<Report> about) {
        Map<Address, Map<Address, PeerId>> lists = entries.ofRunningSeeds();
        Set<Address> listing = Maps.filterValues(lists, list -> list.containsKey(peer.address()))
                .keySet();
        List<String> seeds = listing.stream().map(Address::host).sorted().toList();
        if (seeds.isEmpty()) {
            return lists.size() > 1 ? ", and no running seed lists it at the end" : "";
        }
        boolean isBack = deaths.rejoined().contains(peer.address().host())
                || lists.values().stream()
                        .anyMatch(
                                list -> !list.getOrDefault(peer.address(), peer).equals(peer));
        if (isBack) {
            return ", and it has registered again";
        }
        boolean isUntold = !about.isEmpty()
                && about.stream().flatMap(report -> report.seeds().stream()).noneMatch(seeds::contains);
        return isUntold
                ? ", and nobody tells " + DeathWords.listed(seeds) + ", where it stays listed"
                : ", and it stays listed at " + DeathWords.listed(seeds);
    }

    static String replies(int count) {
        return count + (count == 1 ? " reply" : " replies");
    }
}
