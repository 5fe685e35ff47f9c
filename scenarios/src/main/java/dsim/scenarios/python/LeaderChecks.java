package dsim.scenarios.python;

import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.check.Condition;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.Optional;

/** The conditions on {@link Leaders}, which receives each event before they do. */
final class LeaderChecks {

    private LeaderChecks() {}

    static Condition agreed(Leaders state) {
        return Condition.reading(
                state,
                leaders -> leaders.objection().isEmpty(),
                leaders -> leaders.objection()
                        .map(Leaders.Objection::text)
                        .orElseGet(() -> leaders.description() + ", and all live nodes know it"),
                leaders -> leaders.objection().map(Leaders.Objection::node));
    }

    static Condition two(Leaders state) {
        return Condition.reading(
                state, leaders -> second(leaders).isPresent(), Leaders::description, LeaderChecks::second);
    }

    static Condition atMostOne(Leaders leaders, Deployment<PythonConfig> run) {
        long handover = run.groups().stream()
                .map(Deployment.NodeGroup::config)
                .filter(config -> !config.watch().isEmpty())
                .mapToLong(config -> config.handover().toNanos())
                .max()
                .orElse(run.config().handover().toNanos());
        return Condition.of(
                new LatestEvent(),
                latest -> latest.nanos - leaders.overlapSinceNanos().orElse(latest.nanos) <= handover,
                latest -> leaders.description()
                        + leaders.overlapSinceNanos()
                                .map(since -> " since " + seconds(since))
                                .orElse("") + "; " + seconds(handover) + " are allowed for a handover",
                latest -> second(leaders));
    }

    private static Optional<Address> second(Leaders leaders) {
        return leaders.holders().stream().skip(1).findFirst();
    }

    private static String seconds(long nanos) {
        return Numbers.fixed(nanos / 1e9, 3) + " s";
    }

    private static final class LatestEvent implements TraceSink {

        private long nanos;

        @Override
        public void on(TraceEvent event) {
            nanos = event.timeNanos();
        }
    }
}
