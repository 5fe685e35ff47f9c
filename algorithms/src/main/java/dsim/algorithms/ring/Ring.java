package dsim.algorithms.ring;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithms.election.ElectionDescription;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.protocol.Probing;
import dsim.algorithms.election.report.ElectionNarration;
import dsim.algorithms.election.report.StuckElection;
import dsim.algorithms.election.study.ClosedForms;
import dsim.algorithms.election.study.Comparison;
import dsim.algorithms.election.study.Contender;
import dsim.algorithms.election.study.MeasuredElection;
import java.time.Duration;
import java.util.Optional;

/// `run: ring`.
@AlgorithmProvider.Names("ring")
public final class Ring implements AlgorithmProvider, MeasuredElection {

    public record Config(
            @Param(value = "longest round trip; a silent node is skipped", byDefault = "500ms", min = "1ns")
            Duration answerWithin,

            @Param(
                    value = "how long to wait for the new leader before electing again",
                    byDefault = "10s",
                    min = "1ns",
                    absent = "auto")
            Optional<Duration> coordinatorWithin,

            @Param(value = "pause between probes of the leader", min = "1ns", absent = "never")
            Optional<Duration> probeEvery,

            @Param(value = "leader that nodes assume at their first start", byDefault = "highest")
            InitialLeader initialLeader,

            ElectionOptions options,

            @Param(value = "a known bug, as an exercise", byDefault = "none")
            Bug bug,

            @Corrects(revision = 6) boolean looksAgain)
            implements Probing {

        public enum Bug {
            NONE,
            /// A dead node is skipped in the lap that collects ids, but not in the lap that announces the leader.
            NO_SKIP
        }

        public Config {
            coordinatorWithin.ifPresent(wait -> ElectionOptions.checkWaits(answerWithin, wait));
        }

        /// Returns how long a node waits for the new leader on a ring of some size.
        Duration leaderWithin(int nodes) {
            return coordinatorWithin.orElseGet(() -> automaticWait(answerWithin, nodes));
        }
    }

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(AlgorithmDefinition.named(
                        "ring",
                        Config.class,
                        RingMessage.class,
                        group -> RingElection.factory(
                                Electorate.of(group.config().options(), group), group.config()))
                .summary("leader election: one lap collects the live nodes, a second announces the highest (textbooks)")
                .tolerates((config, _) -> ElectionDescription.tolerance(
                        config.probeEvery().isPresent(), config.options().electOnStart()))
                .assumes(
                        "answers arrive within answer-within; if several messages in a row are late or lost, two nodes may lead for a while")
                .assumes("without probes, no live node is skipped: a skipped leader goes on leading")
                .assumes("the network is not partitioned: each side elects a leader")
                .rejoinsWithoutState()
                .revision(2, "a lap that has missed the return of a higher node starts a new election")
                .revision(3, "a node that starts late is not the initial leader")
                .revision(4, "nodes that start less than a second apart are not late")
                .include(ElectionDescription.revisedCount(5))
                .revision(6, "a process that starts during an election asks for the leader again")
                .include(ElectionDescription.among(RingMessage.class, new RingMessage.StartElection(), Config::options))
                .include(ElectionDescription.of(Config::leaderWithin, RingMessage.COUNTED, RingMessage.OTHERS))
                .metric(ElectionDescription.firstElection(RingMessage.class, RingMessage.OTHERS))
                .report("unnoticed-crash", run -> new StuckElection(run, Config::probeEvery))
                .report("slow-laps", SlowLaps::new)
                .observedTheory(RingTheory::of)
                .appearances(RingReasons::new)
                .narrator(() -> new ElectionNarration(RingMessage.COUNTED, RingMessage::content))
                .build());
    }

    @Override
    public ClosedForms closedForms() {
        return RingTheory.CLOSED_FORMS;
    }

    @Override
    public ImmutableList<Comparison> comparisons() {
        return RingTheory.COMPARISONS;
    }

    @Override
    public ImmutableList<Contender> underLoss() {
        return Contender.withTimeouts(closedForms().algorithm(), "ring", Ring::automaticWait);
    }

    /// A lap may have to wait for each of the other nodes.
    private static Duration automaticWait(Duration answerWithin, int nodes) {
        return ElectionOptions.automaticWait(answerWithin, Math.max(1, nodes - 1));
    }
}
