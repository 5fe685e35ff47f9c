package dsim.algorithms.arbitrage;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleFound;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;

/** Compares the groups of detectors in the short form of a report, if there are several. */
final class CyclesByGroup implements ReportObserver {

    private final Deployment<ArbitrageConfig> run;
    private final Multiset<Address> found = HashMultiset.create();

    CyclesByGroup(Deployment<ArbitrageConfig> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof CycleFound) {
            found.add(event.node());
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        if (run.groups().size() < 2) {
            return ImmutableList.of();
        }
        Table table = Table.of("", "Profitable cycles by group", run.groups())
                .words("group", "group", Deployment.NodeGroup::name)
                .numbers(
                        "cycles",
                        "cycles",
                        group -> group.nodes().stream().mapToLong(found::count).sum())
                .build();
        return ImmutableList.of(table, Answer.of().showing(table));
    }
}
