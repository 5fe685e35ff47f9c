package dsim.algorithms.arbitrage;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.arbitrage.ArbitrageObservation.QuotesReceived;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** The check {@code no-false-loops}: every reported cycle pays at the prices that the feed has published. */
final class NoFalseCycles implements Condition {

    private final Condition paying = ArbitrageChecks.cyclesPay();
    private final FalseCycles refuted;
    private long publications;
    private Address culprit = TraceEvent.noNode();

    NoFalseCycles(Deployment<ArbitrageConfig> run) {
        refuted = new FalseCycles(run);
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return refuted.kinds();
    }

    @Override
    public void on(TraceEvent event) {
        if (holds()) {
            publications += event.subject() instanceof QuotesReceived ? 1 : 0;
            paying.on(event);
            refuted.on(event);
            culprit = holds() ? culprit : event.node();
        }
    }

    @Override
    public boolean holds() {
        return paying.holds() && refuted.first().isEmpty();
    }

    @Override
    public String explanation() {
        return refuted.first()
                .map(cycle -> culprit.host() + " has reported " + cycle.route()
                        + ", which pays only at an inverse price that the feed does not offer")
                .orElseGet(() -> publications == 0 ? "no detector has received quotes" : paying.explanation());
    }

    @Override
    public Address node() {
        return culprit;
    }

    @Override
    public Optional<Judged> judged() {
        return Optional.of(new Judged(publications, "publication"));
    }

    @Override
    public String advice() {
        return "Make sure that the quotes of the feed reach a detector";
    }
}
