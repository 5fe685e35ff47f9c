package dsim.algorithms.bully;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Param;
import dsim.algorithms.election.ElectionDescription;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.Probing;
import dsim.algorithms.election.report.BullyReasons;
import dsim.algorithms.election.report.ElectionAppearances;
import dsim.algorithms.election.report.ElectionNarration;
import dsim.algorithms.election.report.StuckElection;
import dsim.algorithms.election.study.ClosedForms;
import dsim.algorithms.election.study.Comparison;
import dsim.algorithms.election.study.Contender;
import dsim.algorithms.election.study.MeasuredElection;
import java.time.Duration;
import java.util.Optional;

/// Describes the algorithm `run: bully` to dsim: its parameters, checks, metrics and live commands.
@AlgorithmProvider.Names("bully")
public final class Bully implements AlgorithmProvider, MeasuredElection {

    public record Config(
            @Param(value = "longest round trip; a silent node counts as dead", byDefault = "1.5s", min = "1ns")
            Duration answerWithin,

            @Param(
                    value = "how long to wait for the new leader before electing again",
                    byDefault = "3s",
                    min = "1ns",
                    absent = "auto")
            Optional<Duration> coordinatorWithin,

            @Param(value = "pause between probes of the leader", byDefault = "1s", min = "1ns", absent = "never")
            Optional<Duration> probeEvery,

            @Param(value = "leader that nodes assume at their first start", byDefault = "none")
            InitialLeader initialLeader,

            ElectionOptions options,

            @Param(value = "a known bug, as an exercise", byDefault = "none")
            Bug bug)
            implements Probing {

        public enum Bug {
            NONE,
            /// An election without an announcement is not repeated.
            NO_REPEAT,
            /// A node that returns follows the leader of its first start instead of electing.
            OLD_LEADER
        }

        public Config {
            coordinatorWithin.ifPresent(wait -> ElectionOptions.checkWaits(answerWithin, wait));
        }

        /// Returns how long a node waits for the new leader.
        Duration leaderWithin() {
            return coordinatorWithin.orElseGet(() -> automaticWait(answerWithin));
        }

        /// Returns how long two nodes may lead at once during a handover, if messages keep to `answerWithin`. Without
        /// probes, a handover takes one announcement. With probes, the announcement to the old leader may be lost, and
        /// its next probe finds the new leader.
        Duration handoverWithin() {
            return probeEvery
                    .map(every -> answerWithin.plus(every).plus(answerWithin))
                    .orElse(answerWithin);
        }
    }

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(AlgorithmDefinition.named(
                        "bully",
                        Config.class,
                        BullyMessage.class,
                        group -> BullyElection.factory(
                                Electorate.of(group.config().options(), group), group.config()))
                .summary("leader election: the highest live node leads (Garcia-Molina 1982)")
                .tolerates((config, _) -> ElectionDescription.tolerance(
                        config.probeEvery().isPresent(), config.options().electOnStart()))
                .assumes(
                        "answers arrive within answer-within; if several messages in a row are late or lost, two nodes may lead for a while")
                .assumes("the network is not partitioned: each side elects a leader")
                .assumes(
                        "without probes, announcements arrive in the order in which they were made: a node follows the last one")
                .rejoinsWithoutState()
                .revision(2, "a node that starts late is not the initial leader")
                .revision(3, "nodes that start less than a second apart are not late")
                .include(ElectionDescription.revisedCount(4))
                .include(ElectionDescription.among(
                        BullyMessage.class, new BullyMessage.StartElection(), Config::options))
                .include(ElectionDescription.of(
                        (config, _) -> config.handoverWithin(), BullyMessage.COUNTED, BullyMessage.PROBES))
                .metric(ElectionDescription.firstElection(BullyMessage.class, BullyMessage.PROBES))
                .report("unnoticed-crash", run -> new StuckElection(run, Config::probeEvery))
                .observedTheory(BullyTheory::of)
                .appearances(_ -> new BullyReasons(
                        new ElectionAppearances(), BullyMessage.COUNTED, BullyElection.Timer.COORDINATOR_TIMEOUT))
                .narrator(() -> new ElectionNarration(BullyMessage.COUNTED)
                        .withAnswerTimeout(BullyElection.Timer.ANSWER_TIMEOUT))
                .build());
    }

    @Override
    public ClosedForms closedForms() {
        return BullyTheory.CLOSED_FORMS;
    }

    @Override
    public ImmutableList<Comparison> comparisons() {
        return BullyTheory.COMPARISONS;
    }

    @Override
    public ImmutableList<Contender> underLoss() {
        return Contender.withTimeouts(closedForms().algorithm(), "bully", (answer, _) -> automaticWait(answer));
    }

    /// The winner asks all higher nodes at once, so the wait does not grow with the group.
    private static Duration automaticWait(Duration answerWithin) {
        return ElectionOptions.automaticWait(answerWithin, 1);
    }
}
