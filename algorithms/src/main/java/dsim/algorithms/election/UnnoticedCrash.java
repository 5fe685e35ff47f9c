package dsim.algorithms.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/** Explains a run in which the leader crashes and no election follows, because the nodes do not probe their leader. */
public final class UnnoticedCrash implements ReportObserver {

    private final boolean hasProbes;
    private final Set<Address> running = new LinkedHashSet<>();
    private Optional<Address> leader = Optional.empty();
    private OptionalLong crashedAtNanos = OptionalLong.empty();

    /** Observes nodes whose configuration has the parameter {@code probe-every}. */
    public <C> UnnoticedCrash(Deployment<C> run, Function<C, Optional<Duration>> probeEvery) {
        this.hasProbes = run.groups().stream()
                .anyMatch(group -> probeEvery.apply(group.config()).isPresent());
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            running.remove(event.node());
            if (leader.equals(Optional.of(event.node()))) {
                crashedAtNanos = OptionalLong.of(event.timeNanos());
            }
        } else if (event.subject() instanceof ElectionObservation.Joined) {
            running.add(event.node());
        } else if (event.subject() instanceof ElectionObservation.BecameLeader) {
            leader = Optional.of(event.node());
            crashedAtNanos = OptionalLong.empty();
        } else if (event.subject() instanceof ElectionObservation.ElectionStarted) {
            crashedAtNanos = OptionalLong.empty();
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return STATE_CHANGES;
    }

    @Override
    public ImmutableList<Section> sections() {
        if (hasProbes || crashedAtNanos.isEmpty() || running.isEmpty()) {
            return ImmutableList.of();
        }
        long later = crashedAtNanos.getAsLong() / Duration.ofSeconds(1).toNanos() + 1;
        return ImmutableList.of(Answer.of(
                "No node notices that " + leader.orElseThrow().host()
                        + " has crashed, because no node probes the leader.",
                "To let the nodes notice it, give their group 'params: {probe-every: 1s}', and set 'stop.at'.",
                "Or start an election with 'workload: [{at: " + later + "s, do: elect, node: "
                        + running.iterator().next().host() + "}]'."));
    }
}
