package dsim.scenarios.hunt.explore;

import com.google.common.collect.Iterators;
import dsim.actor.Address;
import dsim.algorithm.Range;
import dsim.document.Numbers;
import dsim.network.Latency;
import dsim.scenarios.hunt.explore.Branch.Choice;
import dsim.scenarios.hunt.explore.Branch.Phase;
import dsim.scenarios.hunt.explore.Branch.Position;
import dsim.scenarios.hunt.explore.Deviation.Kind;
import dsim.trace.MessageIdentity;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.LongFunction;

/// Lists the choices that the events of a run offer after its last one.
///
/// The search also tries to end each fault at a moment that may expose a bug. For example, it restarts a crashed node
/// just after the node has missed a message. Ending a fault at a chosen moment counts as a second deviation, so it
/// needs at least `--bound 2`.
final class Choices implements TraceSink {

    /// The most choices of a base run.
    private static final int MOST = 200_000;

    private final Exploration exploration;
    private final Bounds bounds;
    private final Branch parent;
    private final long endNanos;
    private final long shortestNanos;
    private final MessageIdentity.Counter messages = new MessageIdentity.Counter();
    private final Set<Choice> found = new LinkedHashSet<>();
    private int sends;

    Choices(Exploration exploration, Branch parent) {
        this.exploration = exploration;
        this.bounds = exploration.bounds();
        this.parent = parent;
        this.endNanos = bounds.window().high().toNanos();
        this.shortestNanos = bounds.lasting().low().toNanos();
    }

    /// The runs with one more choice, in the order of the events.
    ///
    /// @throws UnexplorableException if there are too many
    Iterator<Branch> children() {
        if (areTooMany()) {
            throw exploration.wrongWindow("the run offers more than " + Numbers.grouped(MOST)
                    + " deviations. Use fewer nodes, or a shorter run or --window.");
        }
        return Iterators.transform(found.iterator(), parent::child);
    }

    private boolean areTooMany() {
        return found.size() > MOST && parent.deviations().isEmpty();
    }

    @Override
    public void on(TraceEvent event) {
        long now = event.timeNanos();
        if (now > endNanos || areTooMany()) {
            return;
        }
        switch (event.kind()) {
            case SEND -> onSend(now, messages.next(event.node(), event.peer(), event.subject()));
            case START -> afterInput(now + 1, event.node());
            case DELIVER, TIMER, ACTION, DISCONNECT -> {
                beforeInput(now, event.node());
                afterInput(now + 1, event.node());
            }
            case DROP -> offerRestart(now + 1, event.peer());
            default -> {}
        }
    }

    private void onSend(long now, MessageIdentity message) {
        Position position = new Position(now, Phase.SEND, sends++);
        Address receiver = message.to();
        if (receiver.equals(message.from()) || exploration.indexOf(receiver) < 0) {
            return;
        }
        boolean isAffected =
                bounds.nodes().contains(message.from()) || bounds.nodes().contains(receiver);
        if (bounds.has(Kind.LOSS) && isAffected) {
            offer(position, new Deviation.Lose(now, message));
        }
        Range<Long> latency = exploration.links().latencyNanos(message.from(), receiver);
        if (bounds.has(Kind.LATE) && !latency.isOne()) {
            offer(position, new Deviation.Delay(now, message, latency.high() - latency.low()));
        }
        if (bounds.has(Kind.SLOW) && isAffected && now < endNanos) {
            offer(position, new Deviation.Delay(now, message, Math.min(longestNanos(now), Latency.MAX_NANOS)));
        }
    }

    private void beforeInput(long at, Address node) {
        offerDurations(Kind.CRASH, at, node, nanos -> new Deviation.Crash(at, node, nanos));
        offerDurations(Kind.PAUSE, at, node, nanos -> new Deviation.Pause(at, node, nanos));
    }

    private void afterInput(long at, Address node) {
        offerDurations(Kind.CRASH, at, node, nanos -> new Deviation.Crash(at, node, nanos));
        offerAtNode(Kind.STOP, node, new Deviation.Crash(at, node, 0));
        offerArrival(at, node);
    }

    private void offerDurations(Kind kind, long at, Address node, LongFunction<Deviation> lasting) {
        if (longestNanos(at) >= shortestNanos) {
            offerAtNode(kind, node, lasting.apply(longestNanos(at)));
            offerAtNode(kind, node, lasting.apply(shortestNanos));
        }
    }

    private long longestNanos(long at) {
        return Math.min(bounds.lasting().high().toNanos(), endNanos - at);
    }

    private void offerAtNode(Kind kind, Address node, Deviation deviation) {
        if (bounds.has(kind) && bounds.nodes().contains(node)) {
            offer(new Position(deviation.atNanos(), Phase.NODE, exploration.indexOf(node)), deviation);
        }
    }

    /// Offers an early end of each delay of a message that is on its way to a node.
    private void offerArrival(long at, Address node) {
        for (int i = 0; bounds.hasEarlyEnds() && i < parent.deviations().size(); i++) {
            if (parent.deviations().get(i) instanceof Deviation.Delay delay
                    && delay.message().to().host().equals(node.host())) {
                long nanos = at
                        - delay.atNanos()
                        - exploration
                                .links()
                                .latencyNanos(delay.message().from(), node)
                                .low();
                if (nanos > 0 && nanos < delay.byNanos()) {
                    offer(
                            new Position(at, Phase.EARLY_END, i),
                            new Deviation.Delay(delay.atNanos(), delay.message(), nanos));
                }
            }
        }
    }

    /// Offers an early end of the crash of a node that has missed a message.
    private void offerRestart(long at, Address node) {
        for (int i = 0; bounds.hasEarlyEnds() && i < parent.deviations().size(); i++) {
            if (parent.deviations().get(i) instanceof Deviation.Crash crash
                    && crash.node().equals(node)) {
                long nanos = at - crash.atNanos();
                if (nanos > shortestNanos && nanos < crash.forNanos()) {
                    offer(new Position(at, Phase.EARLY_END, i), new Deviation.Crash(crash.atNanos(), node, nanos));
                }
            }
        }
    }

    private void offer(Position position, Deviation deviation) {
        long at = position.timeNanos();
        if (at >= bounds.window().low().toNanos() && at <= endNanos && position.isAfter(parent.last())) {
            found.add(new Choice(position, deviation));
        }
    }
}
