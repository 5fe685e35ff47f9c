package dsim.scenarios.live.report;

import com.google.common.collect.ImmutableSet;
import dsim.algorithm.LiveObserver;
import dsim.network.DropReason;
import dsim.scenarios.live.plan.LivePlan;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.function.Function;

/// The sentences that a live run and its replay add to the narration: the requests that a server gets, and the first
/// lost datagrams.
public final class LiveSentences implements Function<TraceEvent, Optional<String>> {

    /// The reasons for which the scenario's network drops a datagram.
    static final ImmutableSet<String> LOSSES =
            ImmutableSet.of(DropReason.LOSS.toString(), DropReason.CUT.toString(), DropReason.QUEUE_FULL.toString());

    private static final int LOSSES_MAX = 10;

    private final LivePlan plan;
    private final LiveObserver observer;
    private int losses;

    public LiveSentences(LivePlan plan, LiveObserver observer) {
        this.plan = plan;
        this.observer = observer;
    }

    @Override
    public Optional<String> apply(TraceEvent event) {
        if (plan.hasNetwork()
                && event.kind() == TraceEvent.Kind.DROP
                && LOSSES.contains(event.reason())
                && losses < LOSSES_MAX) {
            losses++;
            return Optional.of(MessageTypes.nameOf(event.subject()) + " from "
                    + event.node().name() + " to " + event.peer().name() + " is lost"
                    + (losses == LOSSES_MAX ? "; further losses are only counted" : ""));
        }
        return observer.sentenceAbout(event);
    }
}
