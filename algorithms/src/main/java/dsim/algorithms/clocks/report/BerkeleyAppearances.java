package dsim.algorithms.clocks.report;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.algorithm.Deployment;
import dsim.algorithms.clocks.history.ClockText;
import dsim.algorithms.clocks.history.Round;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.CourseMaster;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Adds a sketch of the first round to [ClockAppearances]. The small corrections of later rounds get no chapters.
public final class BerkeleyAppearances implements Function<TraceEvent, Map<Address, Appearance>> {

    private final ClockAppearances clocks;
    private final Set<Address> nodes;

    private final boolean isCourseMaster;

    private int rounds;

    public BerkeleyAppearances(Deployment<?> run) {
        this.clocks = new ClockAppearances(run);
        this.nodes = new HashSet<>(run.nodes());
        this.isCourseMaster = run.config() instanceof CourseMaster.Config;
    }

    @Override
    public Map<Address, Appearance> apply(TraceEvent event) {
        Map<Address, Appearance> changed = clocks.apply(event);
        Address node = event.node();
        if (!(event.subject() instanceof Corrected corrected) || !nodes.contains(node)) {
            return changed;
        }
        Appearance now = changed.getOrDefault(node, clocks.lookOf(node));
        boolean isRoutine = clocks.history().clocks().isCorrectedAgain(node)
                && corrected.by().abs().compareTo(ClockSteps.NOTICEABLE) < 0;
        if (isRoutine) {
            now = now.news("");
        }
        Optional<Round> round = clocks.history().endedRound();
        return ImmutableMap.of(node, round.isPresent() ? afterRound(node, round.get(), now) : now);
    }

    private Appearance afterRound(Address master, Round round, Appearance now) {
        Optional<RoundSketch> sketch = clocks.steps().endedRound();
        Appearance explained = now.stages(sketch.map(each -> each.stages(now)).orElse(List.of()));
        if (clocks.terms().isExercise()) {
            return explained;
        }
        rounds++;
        String average = ClockText.roundedWithSign(round.average().toNanos());
        if (rounds == 1) {

            String caveat = ". This protocol ignores how long a message travels, so a slave may miss the average";
            return isCourseMaster
                    ? explained.caption(master.host() + " corrects its clock by " + average + caveat)
                    : explained;
        }
        return rounds == 2
                ? now.news(master.host() + " averages the clocks in every round; this time, the average is " + average)
                : now;
    }
}
