package dsim.algorithms.gossip.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.gossip.history.Deaths;
import dsim.algorithms.gossip.history.SeedEntries;
import dsim.algorithms.gossip.report.DeathReports;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.Map;

/// Tells `live gossip-seed` at which addresses the peers look for seeds, and reports how many peers the seed lists and
/// which it has removed.
public record LiveSeed(ImmutableList<Address> listedAddresses, Deaths deaths, SeedEntries entries)
        implements AdvisingObserver {

    public LiveSeed(ImmutableList<Address> listedAddresses) {
        this(listedAddresses, new Deaths(_ -> 0), new SeedEntries());
    }

    @Override
    public void on(TraceEvent event) {
        deaths.on(event);
        entries.on(event);
    }

    @Override
    public ImmutableList<Section> sections() {
        int listed = entries.all().values().stream().mapToInt(Map::size).sum();
        return ImmutableList.<Section>builder()
                .add(Answer.of("At the end, this seed lists " + Numbers.counted(listed, "peer") + "."))
                .addAll(new DeathReports(deaths, entries).sections())
                .build();
    }
}
