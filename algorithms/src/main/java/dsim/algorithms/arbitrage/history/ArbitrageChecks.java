package dsim.algorithms.arbitrage.history;

import dsim.actor.Address;
import dsim.algorithms.arbitrage.exchange.ExchangeObservation.Interrupted;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.Reason;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.SubscriptionSent;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.check.Trigger;
import dsim.document.Numbers;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.math.BigDecimal;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The conditions that a scenario can expect of arbitrage detectors.
public final class ArbitrageChecks {

    private ArbitrageChecks() {}

    public static Condition nothingFound() {
        AtomicLong received = new AtomicLong();
        return Condition.until(
                        event -> {
                            received.addAndGet(event.subject() instanceof QuotesReceived ? 1 : 0);
                            return event.subject() instanceof CycleFound found
                                    ? Optional.of(event.node().host() + " has found " + found.cycle())
                                    : Optional.empty();
                        },
                        () -> "nothing has been found in " + Numbers.counted(received.get(), "publication"))
                .onStateChanges()
                .judging("publication", received::get)
                .advising("Run until a detector has received quotes");
    }

    /// Every reported cycle yields a profit when its prices are multiplied again step by step.
    public static Condition cyclesPay() {
        AtomicLong reports = new AtomicLong();
        return Condition.until(
                        event -> {
                            Cycle cycle = reportedCycle(event.subject());
                            if (cycle == null) {
                                return Optional.empty();
                            }
                            reports.incrementAndGet();
                            if (clearlyPays(cycle)) {
                                return Optional.empty();
                            }
                            BigDecimal amount = BigDecimal.ONE;
                            for (Step step : cycle.steps()) {
                                amount = step.exchange(amount);
                            }
                            return amount.compareTo(BigDecimal.ONE) > 0
                                    ? Optional.empty()
                                    : Optional.of(event.node().host() + " reports " + cycle.route() + ", which yields "
                                            + amount.toPlainString());
                        },
                        () -> reports.get() == 0
                                ? "no cycle was reported"
                                : Numbers.counted(reports.get(), "report") + ", each with a profit")
                .onStateChanges()
                .judging("report", reports::get)
                .advising("Let the feed plant opportunities with its parameter 'arbitrage'");
    }

    /// Whether a cycle gains more than the arithmetic of doubles can feign. That spares the slow, exact product.
    private static boolean clearlyPays(Cycle cycle) {
        double amount = 1;
        for (Step step : cycle.steps()) {
            amount = step.isPurchase() ? amount / step.publishedPrice() : amount * step.publishedPrice();
            if (step.fee().share() > 0 || amount < Double.MIN_NORMAL || Double.isInfinite(amount)) {
                return false;
            }
        }
        return amount > 1 + 4 * Math.ulp(1.0) * cycle.steps().size();
    }

    private static @Nullable Cycle reportedCycle(Object subject) {
        if (subject instanceof CycleFound found) {
            return found.cycle();
        }
        return subject instanceof CycleRepriced repriced ? repriced.cycle() : null;
    }

    public static Condition opportunityOpen(OpenCycles cycles) {
        Function<OpenCycles, Optional<Address>> finder =
                open -> open.detectors().stream().findFirst();
        Function<OpenCycles, String> explanation =
                open -> finder.apply(open).map(Address::host).orElse("no detector") + " knows a profitable cycle";
        return Condition.reading(cycles, open -> !open.detectors().isEmpty(), explanation, finder)
                .judging("detector", () -> cycles.detectors().size());
    }

    /// Every live detector receives quotes from its feed.
    public static final class FeedHeard implements Condition, MessageSink {
        private final Set<Address> waiting = new LinkedHashSet<>();
        private final Set<Address> detectors = new LinkedHashSet<>();

        /// Quotes count only if they arrive after the latest of these triggers.
        private final List<Trigger> since;

        public FeedHeard(Trigger... since) {
            this.since = List.of(since);
        }

        @Override
        public Condition after(Trigger trigger) {
            return trigger.equals(Trigger.CALM)
                    ? new FeedHeard(trigger, new Trigger("heal"), new Trigger("restart"), new Trigger("resume"))
                    : new FeedHeard(trigger);
        }

        @Override
        public void on(TraceEvent event) {
            if (since.stream().anyMatch(trigger -> trigger.isAt(event))) {
                waiting.addAll(detectors);
            }
            if (event.kind() == TraceEvent.Kind.CRASH) {
                detectors.remove(event.node());
            }
            if (event.kind() == TraceEvent.Kind.CRASH || event.subject() instanceof QuotesReceived) {
                waiting.remove(event.node());
            } else if (event.subject() instanceof FeedSilent
                    || event.subject() instanceof Interrupted
                    || (event.subject() instanceof SubscriptionSent sent && sent.why() == Reason.FIRST)) {
                detectors.add(event.node());
                waiting.add(event.node());
            }
        }

        @Override
        public Optional<Judged> judged() {
            return Optional.of(new Judged(detectors.size(), "detector"));
        }

        @Override
        public boolean holds() {
            return !detectors.isEmpty() && waiting.isEmpty();
        }

        @Override
        public String explanation() {
            if (detectors.isEmpty()) {
                return "no running detector has subscribed";
            }
            return holds() ? "every detector receives quotes" : node().host() + " receives no quotes";
        }

        @Override
        public Address node() {
            return waiting.stream().findFirst().orElse(TraceEvent.noNode());
        }
    }
}
