package dsim.algorithms.election;

import static dsim.fault.FaultKind.CLOCK;
import static dsim.fault.FaultKind.CRASH;
import static dsim.fault.FaultKind.DUPLICATE;
import static dsim.fault.FaultKind.PAUSE;
import static dsim.fault.FaultKind.POWER_LOSS;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.algorithm.Deployment;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.MetricDefinition.Unit;
import dsim.algorithm.Tolerance;
import dsim.algorithms.election.history.AgreementShare;
import dsim.algorithms.election.history.AtMostOneLeader;
import dsim.algorithms.election.history.ElectionChecks;
import dsim.algorithms.election.history.ElectionMessages;
import dsim.algorithms.election.history.ElectionRequests;
import dsim.algorithms.election.history.FirstElection;
import dsim.algorithms.election.history.LeaderlessPeriods;
import dsim.algorithms.election.history.Leadership;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.election.report.ElectionAppearances;
import dsim.algorithms.election.report.ElectionTable;
import dsim.algorithms.election.report.LeaderResult;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.fault.FaultKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/// The parts that the descriptions of all elections share.
public final class ElectionDescription {

    private ElectionDescription() {}

    /// Identity, role, checks and metrics.
    ///
    /// @param handoverWithin how long two nodes of a group may lead at once during a handover, given the number of all
    ///     nodes
    /// @param counted the messages of an election, each with the word under which it is counted
    /// @param others further messages that are counted, but not in the total
    public static <C extends Record, M, T> Consumer<AlgorithmDefinition.Builder<C, M, T>> of(
            BiFunction<C, Integer, Duration> handoverWithin,
            ImmutableMap<Class<?>, String> counted,
            ImmutableMap<Class<?>, String> others) {
        return election -> election.identity(ProcessId.class)
                .role("leader", "a live node that considers itself the leader", Leadership.OF_RUN)
                .check(
                        "at-most-one-leader",
                        "two live nodes never lead together for longer than a handover takes, and no node takes the lead while a partition separates it from a leader."
                                + " The check is vacuous if no node has led, or if there is only one member",
                        (run, shared) ->
                                new AtMostOneLeader(shared.of(Leadership.OF_RUN), longest(run, handoverWithin)),
                        Trait.INVARIANT)
                .check(
                        "leader-agreed",
                        "one node leads and all live nodes know it."
                                + " The check is vacuous if a running node has not joined, or if only one node runs and it did not have to take over",
                        (run, shared) -> ElectionChecks.leaderAgreed(shared.of(Leadership.OF_RUN))
                                .covering(run.nodes(), ElectionObservation.Joined.class::isInstance))
                .check(
                        "lower-never-leads",
                        "no node follows a leader that it would beat in an election."
                                + " The check is vacuous if no node follows a leader",
                        _ -> ElectionChecks.lowerNeverLeads(),
                        Trait.INVARIANT)
                .check(
                        "election-restarted",
                        "an election timed out and was repeated. The check is never vacuous",
                        _ -> ElectionChecks.electionRestarted())
                .check(
                        "two-leaders",
                        "two live nodes lead at once. The check is never vacuous",
                        (_, shared) -> ElectionChecks.leadersAtLeast(2, shared.of(Leadership.OF_RUN)),
                        Trait.TEMPORARY)
                .check(
                        "has-leader",
                        "a live node leads, whether or not the others know it. The check is never vacuous",
                        (_, shared) -> ElectionChecks.leadersAtLeast(1, shared.of(Leadership.OF_RUN)),
                        Trait.GIVES_WAY)
                .localResult(LeaderResult::new)
                .appearances(_ -> new ElectionAppearances())
                .reportOfAggregates("elections", run -> new ElectionTable(run, counted, others))
                .metric(ElectionMessages.definition(_ -> new ElectionMessages(counted, others)))
                .metric(LeaderlessPeriods.OF_RUN.metric(
                        "election.duration",
                        Unit.SECONDS,
                        "longest time from a missed leader until all nodes agree",
                        LeaderlessPeriods::duration))
                .timeoutBySize("election.duration", handoverWithin)
                .metric(LeaderlessPeriods.OF_RUN.metric(
                        "election.count",
                        Unit.COUNT,
                        "elections; its parts count the periods without a leader, the periods that ended in agreement, and the elections that single nodes began",
                        LeaderlessPeriods::count))
                .metric(AgreementShare.definition(shared -> {
                    Leadership leadership = shared.of(Leadership.OF_RUN);
                    return new AgreementShare(() -> leadership.live() > 0, leadership::hasCommonLeader);
                }));
    }

    /// The correction of the shared metrics, as the revision with the given number.
    public static <C extends Record, M, T> Consumer<AlgorithmDefinition.Builder<C, M, T>> revisedCount(int number) {
        return election -> election.revision(
                number,
                "starts at one instant are one election, and a start after an election has died out is another",
                "election.count",
                "election.duration");
    }

    /// The metric [FirstElection], for an algorithm whose members know each other from the start.
    public static MetricDefinition firstElection(Class<?> messages, ImmutableMap<Class<?>, String> others) {
        return new MetricDefinition(
                FirstElection.NAME,
                "messages until the first election ends in agreement, including acknowledgements and probes",
                Unit.COUNT,
                shared -> new FirstElection(shared.of(Leadership.OF_RUN), messages, others));
    }

    private static <C> Duration longest(Deployment<C> run, BiFunction<C, Integer, Duration> handoverWithin) {
        return run.groups().stream()
                .map(group -> handoverWithin.apply(group.config(), run.nodes().size()))
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    /// Transport by parameter, and the client request `elect`.
    public static <C extends Record, M, T> Consumer<AlgorithmDefinition.Builder<C, M, T>> among(
            Class<M> messages, M startElection, Function<C, ElectionOptions> options) {
        Transport<M> datagrams = RecordTransport.datagram(messages);
        Transport<M> streams = RecordTransport.stream(messages);
        return election -> election.action("elect", "reports that the leader does not answer", startElection)
                .requests(ElectionRequests::new)
                .transport(config -> options.apply(config).transport() == Transport.Kind.STREAM ? streams : datagrams);
    }

    /// The faults that an election with timeouts tolerates. A late or lost message looks like a crash, so it may cause
    /// a second leader. With probes, the two leaders find each other afterwards. Without probes, a restarted node
    /// learns the leader only by an election of its own.
    public static Tolerance tolerance(boolean hasProbes, boolean electsOnStart) {
        FaultKind[] timely = electsOnStart
                ? new FaultKind[] {CRASH, POWER_LOSS, DUPLICATE, CLOCK}
                : new FaultKind[] {DUPLICATE, CLOCK};
        return hasProbes && electsOnStart
                ? Tolerance.ALL.forCheck("at-most-one-leader", CRASH, POWER_LOSS, PAUSE, DUPLICATE, CLOCK)
                : Tolerance.of(timely);
    }
}
