package dsim.algorithms.changroberts;

import static dsim.fault.FaultKind.CLOCK;
import static dsim.fault.FaultKind.DUPLICATE;
import static dsim.fault.FaultKind.PAUSE;
import static dsim.fault.FaultKind.REORDER;
import static dsim.fault.FaultKind.SLOW;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Algorithm;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.AlgorithmProvider;
import dsim.algorithm.Param;
import dsim.algorithm.Tolerance;
import dsim.algorithms.election.ElectionDescription;
import dsim.algorithms.election.protocol.ElectionOptions;
import dsim.algorithms.election.protocol.Electorate;
import dsim.algorithms.election.protocol.InitialLeader;
import dsim.algorithms.election.report.ElectionAppearances;
import dsim.algorithms.election.report.ElectionNarration;
import dsim.algorithms.election.study.ClosedForms;
import dsim.algorithms.election.study.Comparison;
import dsim.algorithms.election.study.Contender;
import dsim.algorithms.election.study.MeasuredElection;
import java.time.Duration;
import java.util.Optional;

/// `run: chang-roberts`.
@AlgorithmProvider.Names("chang-roberts")
public final class ChangRoberts implements AlgorithmProvider, MeasuredElection {

    public record Config(
            @Param(value = "leader that nodes assume at start", byDefault = "none")
            InitialLeader initialLeader,

            ElectionOptions options,

            @Param("this algorithm has no probes") Optional<Probes> probeEvery) {

        /// Lets this algorithm run a scenario that turns off the probes of Bully and of the ring.
        public enum Probes {
            NEVER
        }
    }

    @Override
    public ImmutableList<Algorithm<?, ?, ?>> algorithms() {
        return ImmutableList.of(AlgorithmDefinition.named(
                        "chang-roberts",
                        Config.class,
                        ChangRobertsMessage.class,
                        group -> ChangRobertsElection.factory(
                                Electorate.of(group.config().options(), group), group.config()))
                .summary("leader election on a fault-free ring: only the highest id gets round (Chang, Roberts 1979)")
                .tolerates((_, _) -> Tolerance.of(PAUSE, SLOW, DUPLICATE, REORDER, CLOCK))
                .assumes("no message is lost and no node crashes")
                .revision(2, "a node that starts late is not the initial leader")
                .revision(3, "nodes that start less than a second apart are not late")
                .include(ElectionDescription.revisedCount(4))
                .include(ElectionDescription.among(
                        ChangRobertsMessage.class, new ChangRobertsMessage.StartElection(), Config::options))
                .include(
                        ElectionDescription.of((_, _) -> Duration.ZERO, ChangRobertsMessage.COUNTED, ImmutableMap.of()))
                .metric(ElectionDescription.firstElection(ChangRobertsMessage.class, ImmutableMap.of()))
                .observedTheory(ChangRobertsTheory::of)
                .appearances(ElectionAppearances::onRing)
                .narrator(() -> new ElectionNarration(ChangRobertsMessage.COUNTED, ChangRobertsMessage::content))
                .build());
    }

    @Override
    public ClosedForms closedForms() {
        return ChangRobertsTheory.CLOSED_FORMS;
    }

    @Override
    public ImmutableList<Comparison> comparisons() {
        return ChangRobertsTheory.COMPARISONS;
    }

    @Override
    public ImmutableList<Contender> underLoss() {
        return ImmutableList.of(Contender.withoutTimeouts(closedForms().algorithm(), "chang-roberts"));
    }
}
