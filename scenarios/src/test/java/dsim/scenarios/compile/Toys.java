package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.GroupContext;
import dsim.algorithm.MetricDefinition.Unit;
import dsim.algorithm.Param;
import dsim.check.Condition;
import dsim.check.Linearizable;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.check.RoleTracker;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;

/** Algorithms that have descriptions like real ones, and do nothing. */
public final class Toys {

    /** The only message. */
    record Word(String text) {}

    /** Who leads at first. */
    public enum InitialLeader {
        NONE,
        HIGHEST
    }

    /** Parameters like those of the Bully algorithm. */
    record BullyConfig(
            @Param(value = "how long an answer is awaited", byDefault = "1.5s", min = "1ms")
            Duration answerWithin,

            @Param(value = "how long an announcement is awaited", byDefault = "3s")
            Duration coordinatorWithin,

            @Param(value = "how often the leader is probed", byDefault = "1s", absent = "never")
            Optional<Duration> probeEvery,

            @Param(value = "who leads at first", byDefault = "none")
            InitialLeader initialLeader) {

        BullyConfig {
            if (coordinatorWithin.compareTo(answerWithin) < 0) {
                throw new IllegalArgumentException("coordinator-within is at least answer-within");
            }
        }
    }

    /** No parameters. */
    record NoConfig() {}

    /** Parameters of a store. */
    record StoreConfig(
            @Param(value = "the largest value", byDefault = "64KiB", unit = Param.Unit.BYTES)
            long sizeMax) {}

    /** A value to store. */
    record Put(
            @Param("under what") String key, @Param("what") String value) {}

    /** The identity of a student. */
    record StudentId(
            @Param(value = "days to the next birthday", min = "0", max = "366")
            long days,

            @Param(value = "the number of a student", min = "1", max = "9999999")
            long suId) {}

    /** The identity of a node in a ring. */
    record RingId(
            @Param(value = "the number of the node", min = "1", max = "1000")
            int id) {}

    static final AlgorithmDefinition<BullyConfig, Word, Integer> BULLY = AlgorithmDefinition.named(
                    "bully", BullyConfig.class, Word.class, Silent::new)
            .summary("does nothing")
            .identity(StudentId.class)
            .action("elect", "starts an election", new Word("elect"))
            .check("at-most-one-leader", "a check", run -> new AlwaysTrue())
            .check("leader-agreed", "a check", run -> new AlwaysTrue())
            .check("election-restarted", "a check", run -> new AlwaysTrue())
            .check("two-leaders", "a check", run -> new AlwaysTrue())
            .metric("election.messages", Unit.COUNT, "a metric", () -> Metric.of(() -> Measurement.NONE))
            .metric("election.count", Unit.COUNT, "a metric", () -> Metric.of(() -> Measurement.NONE))
            .metric("election.duration", Unit.MILLISECONDS, "a metric", () -> Metric.of(() -> Measurement.NONE))
            .role("leader", "who leads", Nobody::new)
            .build();

    static final AlgorithmDefinition<NoConfig, Word, Integer> RING = AlgorithmDefinition.named(
                    "ring", NoConfig.class, Word.class, Silent::new)
            .summary("does nothing")
            .identity(RingId.class)
            .action("elect", "starts an election", new Word("elect"))
            .check("ring-is-closed", "a check", run -> new AlwaysTrue())
            .metric("ring.laps", Unit.COUNT, "a metric", () -> Metric.of(() -> Measurement.NONE))
            .role("leader", "who leads", Nobody::new)
            .build();

    static final AlgorithmDefinition<StoreConfig, Word, Integer> STORE = AlgorithmDefinition.named(
                    "store", StoreConfig.class, Word.class, Silent::new)
            .summary("does nothing")
            .action("put", "keeps a value", Put.class, put -> new Word(put.key() + put.value()))
            .check("all-stored", "a check", run -> new AlwaysTrue())
            .history(Linearizable.Model.MAP)
            .metric("store.bytes", Unit.BYTES, "a metric", () -> Metric.of(() -> Measurement.NONE))
            .metric("store.hits", Unit.RATIO, "a metric", () -> Metric.of(() -> Measurement.NONE))
            .build();

    static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.of(ImmutableList.of(BULLY, RING, STORE));

    private Toys() {}

    private record Silent(GroupContext<?> group, Context<Word, Integer> context) implements Actor<Word, Integer> {

        @Override
        public void onMessage(Address from, Word message) {}
    }

    private static final class AlwaysTrue implements Condition {

        @Override
        public void on(TraceEvent event) {}

        @Override
        public boolean holds() {
            return true;
        }

        @Override
        public String explanation() {
            return "all is well";
        }
    }

    private static final class Nobody implements RoleTracker {

        @Override
        public void on(TraceEvent event) {}

        @Override
        public ImmutableList<Address> holders() {
            return ImmutableList.of();
        }
    }
}
