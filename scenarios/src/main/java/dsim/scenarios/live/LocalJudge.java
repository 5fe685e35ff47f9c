package dsim.scenarios.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Status;
import dsim.document.Value;
import dsim.fault.FaultSchedule;
import dsim.live.control.HostControl;
import dsim.scenarios.compile.ExpectationText;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunEvaluator;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Evaluates a process that runs only some nodes of a scenario. The checks, metrics and reports of an algorithm assume that they see every
 * node, so none of them runs. The result counts the local messages, says who was heard, and fails only if an actor has thrown an exception.
 */
final class LocalJudge implements TraceSink {

    private static final long LOOK_EVERY_NANOS = Duration.ofSeconds(3).toNanos();

    private final Placement placement;
    private final Scenario scenario;
    private final RemoteTraffic traffic;
    private Consumer<String> output = warning -> {};
    private Optional<String> lostState = Optional.empty();

    /**
     * Creates the judge of a scenario whose nodes have their simulated addresses.
     *
     * @param known the real addresses of the nodes by their simulated ones
     */
    LocalJudge(Placement placement, Scenario scenario, ImmutableMap<Address, Address> known) {
        this.placement = placement;
        this.scenario = scenario;
        this.traffic = new RemoteTraffic(placement, known);
    }

    /** An evaluator that knows no algorithm, so that it computes only the digest and the counts of every run. */
    RunEvaluator newEvaluator() {
        return new RunEvaluator(new Scenario(
                scenario.name(),
                "",
                "",
                scenario.seed(),
                scenario.stop(),
                scenario.ties(),
                scenario.network(),
                ImmutableList.of(),
                FaultSchedule.none(),
                Optional.empty(),
                ImmutableList.of(),
                ImmutableList.of(),
                ImmutableList.of(),
                Optional.empty()));
    }

    void warnTo(Consumer<String> warnings, HostControl<?> host) {
        output = warnings;
        host.at(0, () -> watchIsolation(host, false));
    }

    /** Warns once, if two looks in a row find the nodes isolated. It needs a timer, because a client that has given up causes no events. */
    private void watchIsolation(HostControl<?> host, boolean wasIsolated) {
        host.at(host.nanos() + LOOK_EVERY_NANOS, () -> {
            if (wasIsolated && traffic.isIsolated()) {
                output.accept("so far, " + traffic.isolation());
            } else {
                watchIsolation(host, traffic.isIsolated());
            }
        });
    }

    @Override
    public void on(TraceEvent event) {
        traffic.on(event);
        if (event.kind() == TraceEvent.Kind.PERSIST && lostState.isEmpty()) {
            lostState = Optional.of(
                    event.node().host() + " persists its state only in memory. A new process starts without that state,"
                            + " so restarting this process can break the algorithm's guarantees");
            lostState.ifPresent(output);
        }
    }

    /** Why the process has achieved nothing, if it has called others and heard nobody. */
    Optional<String> isolation() {
        return traffic.isIsolated() ? Optional.of(traffic.isolation()) : Optional.empty();
    }

    /** Completes the result of {@link #newEvaluator}, whose only possible verdict is the exception of an actor. */
    RunResult result(RunResult counted) {
        Stream<Verdict> untested = scenario.claims().stream()
                .map(claim -> Verdict.of(
                        ExpectationText.of(claim),
                        true,
                        new Judged(0, "group"),
                        counted.virtualNanos(),
                        "this process does not judge the group"));
        Answer answer = Answer.of(
                traffic.sentence(),
                "This process sent " + Numbers.counted(count(counted, "messages.sent"), "message") + " and received "
                        + Numbers.grouped(count(counted, "messages.delivered")) + ". All counts cover only "
                        + placement.names() + ".");
        return new RunResult(
                scenario,
                counted.verdicts().isEmpty() ? Status.PASS : Status.FAIL,
                counted.digest(),
                counted.marks(),
                counted.virtualNanos(),
                Stream.concat(untested, counted.verdicts().stream()).collect(ImmutableList.toImmutableList()),
                counted.ledger(),
                counted.metrics(),
                ImmutableList.of(),
                ImmutableList.of(answer, new Value.Fields(traffic::json).asSection()),
                ImmutableList.of(),
                lostState.stream().collect(ImmutableList.toImmutableList()),
                counted.thrown());
    }

    private static long count(RunResult result, String metric) {
        return (long)
                Objects.requireNonNull(result.metrics().get(metric)).value().orElse(0);
    }
}
