package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.ClientRequest;
import dsim.check.Operation;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.Serializable;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/// How much happened in a run. A pass means little if hardly anything did.
///
/// @param faults the number of faults that had an effect
/// @param leaderChanges how often another node took over as the leader
/// @param answered the number of answered operations of clients or, without operations, of completed requests
public record Activity(long faults, boolean hasLeader, long leaderChanges, boolean hasOperations, long answered)
        implements Serializable {

    /// The medians of many runs. A figure is empty if no run had a leader, or an operation.
    public record Typical(long faults, OptionalLong leaderChanges, OptionalLong answered) {

        static Typical of(List<Activity> runs) {
            return new Typical(
                    median(runs, Activity::faults),
                    runs.stream().anyMatch(Activity::hasLeader)
                            ? OptionalLong.of(median(runs, Activity::leaderChanges))
                            : OptionalLong.empty(),
                    runs.stream().anyMatch(Activity::hasOperations)
                            ? OptionalLong.of(median(runs, Activity::answered))
                            : OptionalLong.empty());
        }

        private static long median(List<Activity> runs, ToLongFunction<Activity> figure) {
            return runs.stream()
                    .mapToLong(figure)
                    .sorted()
                    .skip((runs.size() - 1) / 2)
                    .findFirst()
                    .orElse(0);
        }
    }

    /// Counts the operations of a run.
    static final class Counter implements TraceSink {

        private boolean hasOperations;
        private long answered;

        @Override
        public void on(TraceEvent event) {
            hasOperations |= event.subject() instanceof Operation;
            answered += event.subject() instanceof Operation.Done ? 1 : 0;
        }

        @Override
        public ImmutableSet<TraceEvent.Kind> kinds() {
            return ImmutableSet.of(TraceEvent.Kind.OBSERVATION);
        }

        Activity of(RunResult result) {
            List<Address> leaders = result.roles().stream()
                    .filter(change ->
                            change.role().equals("leader") && !change.holders().isEmpty())
                    .map(RoleChange::holders)
                    .map(holders -> holders.getLast())
                    .toList();
            return new Activity(
                    result.ledger().lines().stream()
                            .filter(fault -> fault.affected() > 0)
                            .count(),
                    !leaders.isEmpty(),
                    IntStream.range(1, leaders.size())
                            .filter(i -> !leaders.get(i).equals(leaders.get(i - 1)))
                            .count(),
                    hasOperations || !result.scenario().workload().isEmpty(),
                    hasOperations ? answered : result.requests(ClientRequest.Outcome.DONE));
        }
    }
}
