package dsim.algorithms.arbitrage;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.ArbitrageObservation.QuotesReceived;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.util.IntSummaryStatistics;
import java.util.Optional;

/** Reports the profitable cycles that the detectors of a run have found. Detectors receive the same quotes, so their counts are compared and not added. */
final class CycleReport implements ReportObserver {

    private static final int DETECTORS_MAX = 4;

    private final Deployment<ArbitrageConfig> run;
    private final Multiset<Address> found = HashMultiset.create();
    private final Multiset<Address> used = HashMultiset.create();
    private final Multiset<Address> tooOld = HashMultiset.create();
    private final IntSummaryStatistics steps = new IntSummaryStatistics();
    private Optional<Cycle> best = Optional.empty();

    CycleReport(Deployment<ArbitrageConfig> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof CycleFound report) {
            found.add(event.node());
            steps.accept(report.cycle().steps().size());
            offer(report.cycle());
        } else if (event.subject() instanceof CycleRepriced report) {
            offer(report.cycle());
        } else if (event.subject() instanceof QuotesReceived quotes) {
            used.add(event.node(), quotes.inForce());
            tooOld.add(event.node(), quotes.stale() + quotes.outOfOrder());
        }
    }

    private void offer(Cycle cycle) {
        if (best.isEmpty() || cycle.profit() > best.get().profit()) {
            best = Optional.of(cycle);
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList<Address> detectors = run.nodes();
        if (detectors.size() == 1) {
            return ImmutableList.of(Answer.of(counts(detectors.get(0)), best()));
        }
        Table table = Table.of(
                        "",
                        detectors.size() > DETECTORS_MAX ? "The first detector of each group" : "Detectors",
                        detectors.size() > DETECTORS_MAX
                                ? Lists.transform(
                                        run.groups(), group -> group.nodes().get(0))
                                : detectors)
                .words("", "detector", Address::host)
                .numbers("", "quotes used", used::count)
                .numbers("", "too old", tooOld::count)
                .numbers("", "profitable cycles", found::count)
                .build();
        return ImmutableList.of(
                table,
                Answer.of(best.isEmpty() ? "No detector finds a profitable cycle." : best())
                        .showing(table));
    }

    private String counts(Address detector) {
        return "The search finds "
                + (found.isEmpty() ? "no profitable cycle" : Numbers.counted(found.size(), "profitable cycle")) + " in "
                + Numbers.counted(used.count(detector), "quote")
                + (tooOld.isEmpty() ? "." : ", and drops " + Numbers.grouped(tooOld.size()) + " more as too old.");
    }

    private String best() {
        String lengths =
                steps.getMin() == steps.getMax() ? "" + steps.getMin() : steps.getMin() + " to " + steps.getMax();
        return best.map(cycle -> "The best cycle is " + cycle.route() + ", which gains "
                        + Numbers.significant(100 * cycle.profit(), 6) + "\u00a0%."
                        + (found.size() > 1 ? " The cycles have " + lengths + " steps." : ""))
                .orElse("");
    }
}
