package dsim.scenarios.hunt;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;

/// Ends a run that split or merged writes keep far busier than whole writes do. A program that expects one message from
/// each `recv`, and retries at once, would otherwise need hours for a second of virtual time.
///
/// At 10,000 events, and after each fourfold growth, the same seed is run with whole writes, for at most a tenth as
/// many events. If that is enough to reach the end, the writes are the cause.
final class BusyWrites implements StepListener {
    private static final int FACTOR = 10;
    private static final int GROWTH = 4;
    private static final long FIRST_COMPARISON = 10_000;

    private final Scenario scenario;
    private final TraceSink interruption;
    private long nextComparison;
    private long events;
    private long nowNanos;
    private Optional<String> reason = Optional.empty();

    BusyWrites(Scenario scenario, TraceSink interruption) {
        this.scenario = scenario;
        this.interruption = interruption;
        boolean isVaried = scenario.groups().stream().anyMatch(BusyWrites::drawsWrites)
                && ProgramSettings.Writes.RANDOM.in(scenario.seed()) != ProgramSettings.Writes.WHOLE;
        this.nextComparison = isVaried ? FIRST_COMPARISON : Long.MAX_VALUE;
    }

    private static boolean drawsWrites(Group group) {
        return group.program().config() instanceof ProgramSettings program
                && program.writes() == ProgramSettings.Writes.RANDOM;
    }

    /// Why the run was ended; empty if it was not.
    Optional<String> reason() {
        return reason;
    }

    @Override
    public void on(TraceEvent event) {
        events = event.index();
        nowNanos = event.timeNanos();
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    @Override
    public void onStep(Address node, boolean hasDeadline) {
        if (events >= nextComparison) {
            nextComparison = GROWTH * events;
            reason = new SimulatedRun(withWholeWrites(scenario), interruption, new EventBudget(events / FACTOR))
                    .evaluate()
                    .unlessInterrupted()
                    .map(this::comparedWith);
            if (reason.isPresent()) {
                throw new RunStoppedException(reason.get());
            }
        }
    }

    private String comparedWith(RunResult whole) {
        String writes = Ascii.toLowerCase(
                ProgramSettings.Writes.RANDOM.in(scenario.seed()).name());
        return writes + " TCP writes keep a program busy, so the run was ended at " + RunText.time(nowNanos)
                + ", after " + Numbers.counted(events, "event") + ". With whole writes, the complete run has "
                + Numbers.counted(whole.events(), "event")
                + ". The program probably expects one message from each recv, and retries at once";
    }

    /// The scenario with whole writes in all groups that leave their writes to the seed.
    static Scenario withWholeWrites(Scenario varied) {
        List<Group> groups =
                Lists.transform(varied.groups(), group -> drawsWrites(group) ? withWholeWrites(group) : group);
        return varied.withTopology(varied.network(), ImmutableList.copyOf(groups));
    }

    private static Group withWholeWrites(Group group) {
        ProgramSettings whole = ((ProgramSettings) group.program().config()).withWholeWrites();
        return group.with(new ConfiguredAlgorithm<>(ProgramAlgorithm.ALGORITHM, whole));
    }
}
