package dsim.algorithms.ring;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.check.ReportObserver;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/// Names the timeout if an ELECTION returns after its starter has given it up, and no node wins afterwards.
final class SlowLaps implements ReportObserver, MessageSink {

    private record Start(Address node, Lap lap) {}

    private final Deployment<Ring.Config> run;
    private final Map<Start, Long> startNanos = new HashMap<>();
    private ImmutableList<Section> advice = ImmutableList.of();

    SlowLaps(Deployment<Ring.Config> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof BecameLeader) {
            advice = ImmutableList.of();
        } else if (event.subject() instanceof RingMessage.Election election && advice.isEmpty()) {
            Start start = new Start(event.node(), election.lap());
            if (event.kind() == TraceEvent.Kind.SEND && election.up().size() == 1) {
                startNanos.putIfAbsent(start, event.timeNanos());
            } else if (event.kind() == TraceEvent.Kind.DELIVER && startNanos.containsKey(start)) {
                onReturn(event.node(), event.timeNanos() - startNanos.remove(start));
            }
        }
    }

    private void onReturn(Address starter, long lapNanos) {
        for (Deployment.NodeGroup<Ring.Config> group : run.groups()) {
            long timeoutNanos = group.config().leaderWithin(run.nodes().size()).toNanos();
            if (lapNanos >= timeoutNanos && group.nodes().contains(starter)) {
                advice = ImmutableList.of(Emphasis.OBSTACLE.of("A lap of the ring takes "
                        + Numbers.seconds(Numbers.inSeconds(lapNanos))
                        + ", but " + starter.host() + " waits only " + Numbers.seconds(Numbers.inSeconds(timeoutNanos))
                        + " before it starts a new election. Raise nodes." + group.name()
                        + ".params.coordinator-within."));
            }
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        return advice;
    }
}
