package dsim.algorithms.election.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.election.history.Leadership;
import dsim.algorithms.election.history.MemberStatus;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.Probing;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Section;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;

/// Says what nobody has noticed if nodes without probes end a run in disagreement.
public final class StuckElection implements ReportObserver, StateSink {

    private final boolean hasProbes;
    private final Leadership leadership = new Leadership();
    private boolean hasElection;
    private final Set<Address> running = new LinkedHashSet<>();
    private Optional<Address> leader = Optional.empty();
    private OptionalLong crashedAtNanos = OptionalLong.empty();

    /// Observes nodes whose configuration has the parameter `probe-every`.
    public <C> StuckElection(Deployment<C> run, Function<C, Optional<Duration>> probeEvery) {
        this.hasProbes = run.groups().stream()
                .anyMatch(group -> probeEvery.apply(group.config()).isPresent());
    }

    @Override
    public void on(TraceEvent event) {
        leadership.on(event);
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
            hasElection = true;
            crashedAtNanos = OptionalLong.empty();
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        if (hasProbes || running.isEmpty()) {
            return ImmutableList.of();
        }
        return crashedAtNanos.isPresent()
                ? ImmutableList.of(unnoticedCrash())
                : leadership.statuses().stream()
                        .filter(MemberStatus::isLive)
                        .flatMap(member -> waitOf(member).stream())
                        .limit(1)
                        .map(wait -> Emphasis.PROBLEM.of(wait))
                        .collect(ImmutableList.toImmutableList());
    }

    private Optional<String> waitOf(MemberStatus member) {
        if (hasElection && leadership.holders().isEmpty()) {
            return Optional.of("An election has begun, but no running node has won it.");
        } else if (member.leader().isEmpty()) {
            return hasElection ? Optional.empty() : Optional.of("No node has started an election.");
        }
        return leadership.statuses().stream()
                .filter(followed -> member.leader().get().equals(followed.self()) && !followed.isLive())
                .findFirst()
                .map(followed -> "Without 'probe-every', " + member.node().host() + " has not noticed that "
                        + followed.node().host() + " is " + (followed.up() ? "paused." : "down."));
    }

    private Answer unnoticedCrash() {
        long later = crashedAtNanos.getAsLong() / Duration.ofSeconds(1).toNanos() + 1;
        return Answer.in(List.of(
                Emphasis.PROBLEM.of(
                        "No node notices that " + leader.orElseThrow().host()
                                + " has crashed, because no node probes the leader.",
                        Probing.ADVICE + "."),
                Emphasis.DETAIL.of("Or start an election with 'workload: [{at: " + later + "s, do: elect, node: "
                        + running.iterator().next().host() + "}]'.")));
    }
}
