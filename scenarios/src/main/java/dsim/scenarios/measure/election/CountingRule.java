package dsim.scenarios.measure.election;

import com.google.common.collect.ImmutableSet;
import dsim.algorithm.Aggregate;
import dsim.algorithm.SharedAggregates;
import dsim.algorithms.election.history.ElectionVerbs;
import dsim.algorithms.election.history.UncountedMessages;
import dsim.check.Metric;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.trace.MessageTypes;
import dsim.trace.Routine;
import dsim.trace.TraceEvent;
import java.util.function.Predicate;

/// The ways to tell the messages of an election from heartbeats and other messages. The first rule that suits an
/// algorithm applies.
enum CountingRule {
    /// A message counts if its sending raises the algorithm's metric `election.messages`.
    METRIC,
    /// Only `RequestVote` and the types of its answers count, as in Raft.
    VOTES,
    /// The algorithm has a type such as `Election`, so the usual names count, as they do in programs.
    NAMES,
    /// Every message counts, unless it implements [Routine].
    ALL_BUT_ROUTINE;

    static CountingRule of(Electors electors) {
        if (electors.metric().isPresent()) {
            return METRIC;
        }
        ImmutableSet<String> types = electors.algorithm().messageTypes();
        if (types.contains("RequestVote")) {
            return VOTES;
        }
        return types.stream().anyMatch(ElectionVerbs::startsElection) ? NAMES : ALL_BUT_ROUTINE;
    }

    /// The state of a rule in one run. It is complete for an event once the aggregates have received that event.
    ///
    /// @param isOfElection must be asked once about each sent message
    /// @param uncounted finds the answers with unusual names, and the doubt about the cost
    record Judge(Predicate<TraceEvent> isOfElection, UncountedMessages uncounted) {}

    /// Applies this rule to a run that has not started.
    Judge in(Electors electors, SharedAggregates shared) {
        return switch (this) {
            case METRIC -> {
                Metric metric = shared.of(
                        new Aggregate<>(electors.metric().orElseThrow().metric()));
                yield new Judge(
                        new RaisesMetric(metric),
                        electors.hasPrograms()
                                ? shared.of(new Aggregate<>(ProgramAlgorithm::uncountedMessages))
                                : new UncountedMessages());
            }
            case VOTES ->
                new Judge(send -> MessageTypes.nameOf(send.subject()).contains("Vote"), new UncountedMessages());
            case NAMES ->
                new Judge(
                        shared.of(new Aggregate<>(ElectionVerbs::new))::counts,
                        shared.of(new Aggregate<>(
                                () -> new UncountedMessages(message -> !isRoutine(message), (_, _) -> false))));
            case ALL_BUT_ROUTINE -> new Judge(send -> !isRoutine(send.subject()), new UncountedMessages());
        };
    }

    /// Whether an uncounted message may still belong to the election, because only its name has excluded it.
    boolean excludesByName(TraceEvent send) {
        return this == NAMES && !isRoutine(send.subject());
    }

    private static boolean isRoutine(Object message) {
        return MessageTypes.contentOf(message) instanceof Routine;
    }

    private static final class RaisesMetric implements Predicate<TraceEvent> {
        private final Metric metric;
        private double value;

        RaisesMetric(Metric metric) {
            this.metric = metric;
        }

        @Override
        public boolean test(TraceEvent send) {
            double before = value;
            value = metric.measuredValueOrZero();
            return value > before;
        }
    }
}
