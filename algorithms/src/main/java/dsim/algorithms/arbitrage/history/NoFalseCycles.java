package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// The check `no-false-loops`: every reported cycle pays at the prices that the feed has published.
public final class NoFalseCycles implements Condition {

    private final Condition paying = ArbitrageChecks.cyclesPay();
    private final OpenCycles cycles;
    private final Set<Address> withoutQuotes;
    private final Set<Address> down = new HashSet<>();
    private Optional<Cycle> refuted = Optional.empty();
    private long publications;
    private boolean hasStaleQuotes;
    private Address culprit = TraceEvent.noNode();

    public NoFalseCycles(Deployment<ArbitrageConfig> run, SharedAggregates shared) {
        cycles = shared.of(OpenCycles.OF_RUN);
        withoutQuotes = new LinkedHashSet<>(run.nodes());
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return cycles.kinds();
    }

    @Override
    public void on(TraceEvent event) {
        if (holds()) {
            noteQuotes(event);
            paying.on(event);
            refuted = cycles.firstFalse();
            culprit = holds() ? culprit : event.node();
        }
    }

    private void noteQuotes(TraceEvent event) {
        if (event.subject() instanceof QuotesReceived quotes) {
            hasStaleQuotes |= quotes.stale() > 0;
            if (quotes.inForce() > 0) {
                publications++;
                withoutQuotes.remove(event.node());
            }
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            down.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.START) {
            down.remove(event.node());
        }
    }

    @Override
    public boolean holds() {
        return paying.holds() && refuted.isEmpty();
    }

    @Override
    public String explanation() {
        return refuted.map(cycle -> culprit.host() + " has reported " + cycle.route()
                        + ", which pays only at an inverse price that the feed does not offer")
                .orElseGet(() -> publications == 0 ? "no detector has received a usable quote" : paying.explanation());
    }

    @Override
    public Address node() {
        return culprit;
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(
                publications,
                "publication",
                publications == 0 ? ImmutableList.of() : ImmutableList.copyOf(Sets.difference(withoutQuotes, down))));
    }

    @Override
    public String advice() {
        return hasStaleQuotes
                ? "The quotes were too old by the detector's clock. Raise its parameter max-age, or set its parameter clock to feed"
                : "Make sure that the quotes of the feed reach a detector";
    }
}
