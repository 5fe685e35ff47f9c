package dsim.scenarios.live.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.election.history.ElectionMessages;
import dsim.algorithms.raft.Raft;
import dsim.algorithms.raft.RaftMessage;
import dsim.check.Judged;
import dsim.check.Metric;
import dsim.check.Verdict;
import dsim.document.Answer;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Status;
import dsim.document.Value;
import dsim.fault.FaultSchedule;
import dsim.live.control.HostControl;
import dsim.scenarios.compile.expect.ExpectationText;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunEvaluator;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.Warning;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Evaluates a process that runs only some nodes of a scenario. The checks, metrics and reports of an algorithm assume
/// that they see every node, so only the count of election messages runs. The result says what the local nodes know and
/// whom they have heard. It fails only if an actor has thrown an exception.
final class LocalJudge implements TraceSink {

    private static final long LOOK_EVERY_NANOS = Duration.ofSeconds(3).toNanos();

    private final Placement placement;
    private final Scenario scenario;
    private final RemoteTraffic traffic;
    private final Mismatches mismatches;
    private final LocalRequests requests;
    private final LocalResults results;
    private final LocalWarnings warnings;
    private final Optional<Metric> electionMessages;
    private Consumer<String> output = _ -> {};

    /// Creates the judge of a scenario whose nodes have their simulated addresses.
    ///
    /// @param known the real addresses of the nodes by their simulated ones
    LocalJudge(LivePlan plan, Scenario scenario, ImmutableMap<Address, Address> known) {
        this.placement = plan.placement().orElseThrow();
        this.scenario = scenario;
        this.mismatches = new Mismatches(placement, scenario, known);
        this.traffic = new RemoteTraffic(placement, known, mismatches, plan.runsServer(scenario));
        this.requests = new LocalRequests(scenario);
        this.results = new LocalResults(scenario, placement::runs);
        this.warnings = new LocalWarnings(scenario, placement);
        this.electionMessages = scenario.algorithms().stream()
                .flatMap(algorithm -> electionMessagesOf(algorithm).stream())
                .findFirst();
    }

    /// Raft lacks the metric, because the metric marks the algorithms that only elect.
    private static Optional<Metric> electionMessagesOf(AlgorithmDefinition<?, ?, ?> algorithm) {
        if (algorithm.config().equals(Raft.Config.class)) {
            return Optional.of(new ElectionMessages(
                    ImmutableMap.of(RaftMessage.RequestVote.class, "RequestVote", RaftMessage.Vote.class, "Vote"),
                    ImmutableMap.of()));
        }
        return algorithm.metrics().stream()
                .filter(metric -> metric.name().equals("election.messages"))
                .findFirst()
                .map(definition -> definition.metric().apply(new SharedAggregates()));
    }

    /// An evaluator that knows no algorithm, so that it computes only the digest and the counts of every run.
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

    void warnTo(Consumer<String> receiver, HostControl<?> host) {
        output = receiver;
        mismatches.warnTo(receiver);
        warnings.warnTo(receiver);
        host.at(0, () -> watchIsolation(host, false));
    }

    /// Tells the user once, if two looks in a row find the nodes isolated. It needs a timer, because a client that has
    /// given up causes no events.
    private void watchIsolation(HostControl<?> host, boolean wasIsolated) {
        host.at(host.nanos() + LOOK_EVERY_NANOS, () -> {
            if (wasIsolated && traffic.isIsolated()) {
                output.accept(
                        "so far, " + (traffic.hasSymptom() ? traffic.isolation() : traffic.silence() + patience()));
            } else {
                watchIsolation(host, traffic.isIsolated());
            }
        });
    }

    private String patience() {
        return ". That is normal while the others have not started, or have nothing to send"
                + (scenario.algorithms().size() > 1
                        ? ". A client may try only once, so start it after its server"
                        : "");
    }

    @Override
    public void on(TraceEvent event) {
        mismatches.on(event);
        traffic.on(event);
        requests.on(event);
        results.on(event);
        warnings.on(event);
        electionMessages.filter(count -> count.kinds().contains(event.kind())).ifPresent(count -> count.on(event));
    }

    /// Why the process has achieved nothing, if it needs other processes and has heard none.
    Optional<String> isolation() {
        if (!traffic.isIsolated()) {
            return Optional.empty();
        }
        boolean awaitsElection = electionMessages
                .filter(sent -> sent.measurement().value().orElse(0) == 0)
                .isPresent();
        return Optional.of(
                awaitsElection && !traffic.hasSymptom()
                        ? traffic.silence()
                                + ". That is normal until a node starts an election, so keep this process running. If an election has taken place meanwhile, check the file of addresses and the network"
                        : traffic.isolation());
    }

    /// Completes the result of [#newEvaluator], whose only possible verdict is the exception of an actor.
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
        ImmutableList<Section> sections = ImmutableList.<Section>builder()
                .add(results.answer(), answer, new Value.Fields(traffic::json).asSection())
                .addAll(electionMessages.map(LocalJudge::electionCost).orElse(ImmutableList.of()))
                .addAll(requests.sections())
                .build();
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
                sections,
                ImmutableList.of(),
                Warning.others(Stream.concat(mismatches.warnings().stream(), warnings.all().stream())
                        .toList()),
                counted.doubts(),
                counted.thrown(),
                counted.ending(),
                counted.plannedFaults(),
                Optional.empty(),
                counted.duties(),
                counted.causes(),
                counted.trail(),
                counted.story(),
                counted.hints());
    }

    private static ImmutableList<Section> electionCost(Metric messages) {
        long sent = (long) messages.measurement().value().orElse(0);
        return ImmutableList.of(
                Answer.of("It sent " + Numbers.counted(sent, "election message")
                        + ". Add up this number over all processes to get the cost of the elections."),
                new Value.Fields(() -> ImmutableMap.of("electionMessagesSent", sent)).asSection());
    }

    private static long count(RunResult result, String metric) {
        return (long)
                Objects.requireNonNull(result.metrics().get(metric)).value().orElse(0);
    }
}
