package dsim.scenarios.measure.election;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithm.Range;
import dsim.algorithm.Trials;
import dsim.algorithms.election.study.Elections;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Numbers;
import dsim.random.Seed;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.OptionErrors;
import dsim.scenarios.request.Request;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.trace.TraceSink;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/// Runs a user's election for each size, loss and seed.
public final class CostStudy {
    private static final ImmutableList<Integer> SIZES = ImmutableList.of(4, 8, 16);
    private static final Range<Long> SEEDS_OF_ACTORS = new Range<>(1L, 10L);
    private static final Range<Long> SEEDS_OF_PROGRAMS = new Range<>(1L, 5L);

    /// Runs a scenario with some listeners. It throws a `CancellationException` after Ctrl-C.
    public interface Simulator {
        RunResult run(Scenario scenario, Iterable<TraceSink> listeners);
    }

    private record PlannedRun(Trial.Setup setup, long seed) {}

    private final Workspace workspace;
    private final Request request;
    private final Simulator simulator;
    private final Experiment experiment;

    /// Runs the unchanged scenario once. Throws a `UsageException` if the run shows no election.
    public CostStudy(Workspace workspace, Request request, Scenario scenario, Simulator simulator) {
        this.workspace = workspace;
        // Resizing moves faults with --set, which cannot refer to a fault that a short option adds.
        this.request = request.unchanged()
                .with(Lists.transform(
                        request.edits(), edit -> isParameterOrInput(edit) ? edit : Edit.set(edit.toString())))
                .withSeed(request.seed());
        this.simulator = simulator;
        this.experiment = Experiment.of(scenario, simulator);
    }

    private static boolean isParameterOrInput(Edit edit) {
        return edit.shortOption().isEmpty() && !edit.given().namesPath();
    }

    /// Carries out the runs, and reports on them.
    public Document report(Elections.Options options, Trials executor, Consent consent) {
        List<Trial.Setup> setups = setups(options);
        Range<Long> seeds =
                options.seeds().orElse(experiment.scenario().hasPrograms() ? SEEDS_OF_PROGRAMS : SEEDS_OF_ACTORS);
        ImmutableList<PlannedRun> plan = setups.stream()
                .sorted(Comparator.comparingInt(Trial.Setup::size))
                .flatMap(setup ->
                        LongStream.rangeClosed(seeds.low(), seeds.high()).mapToObj(seed -> new PlannedRun(setup, seed)))
                .collect(toImmutableList());
        // The executor begins with the last run. Small groups go first, so that Ctrl-C leaves their results if a large
        // group takes too long.
        List<Trial> trials = executor.run(plan.reverse(), this::run).reverse();
        List<CostRow> rows = setups.stream()
                .map(setup -> new CostRow(
                        setup,
                        trials.stream()
                                .filter(trial -> trial.setup().equals(setup))
                                .toList()))
                .filter(row -> !row.trials().isEmpty())
                .toList();
        return new CostReport(request.name(), experiment, rows).document().withNext(List.of(runCommand(rows, consent)));
    }

    private List<Trial.Setup> setups(Elections.Options options) {
        List<Optional<Double>> losses = options.loss()
                .map(shares ->
                        shares.stream().sorted().distinct().map(Optional::of).toList())
                .orElse(List.of(Optional.empty()));
        List<Integer> sizes = options.sizes()
                .orElse(
                        Resizing.isPossible(experiment.electors().largest())
                                ? SIZES
                                : ImmutableList.of(experiment.live()));
        return losses.stream()
                .flatMap(loss -> sizes.stream().sorted().distinct().map(size -> setup(size, loss)))
                .toList();
    }

    private Trial.Setup setup(int size, Optional<Double> loss) {
        List<Edit.Given> lossOption = loss.stream()
                .map(share -> new Edit.Given(ShortOption.LOSS.flag(), Numbers.significant(100 * share, 12) + "%"))
                .toList();
        Request changed =
                Grid.of(workspace, resized(size), List.of(), lossOption).single(workspace);
        ParseResult reading = changed.read();
        if (reading.scenario().isEmpty()) {
            OptionErrors.refuseValues(changed, reading);
            workspace.report(reading.problems(), "problem");
            String advice = Experiment.aimsAtLeader(experiment.scenario())
                    ? "The crashed leader is a further node, so the scenario as written has --sizes "
                            + experiment.live()
                    : "Choose other --sizes, or name nodes in a way that suits any size, as in 'crash: leader'";
            throw new UsageException("the scenario is not valid with " + size + " live nodes. " + advice);
        }
        request.reader().warnOfSize(reading.orThrow());
        return new Trial.Setup(size, loss, changed, changed.scenario(reading));
    }

    private Request resized(int size) {
        Group group = experiment.electors().largest();
        int added = size - experiment.live();
        if (added != 0 && !Resizing.isPossible(group)) {
            throw new UsageException(
                    "--sizes " + size + ": the scenario describes its " + experiment.live()
                            + " live nodes one by one. Leave out --sizes, or use a group with a 'count' and without a list of identities");
        }
        return Resizing.of(request, group, added);
    }

    private Trial run(PlannedRun planned) {
        Scenario scenario = planned.setup().scenario().withSeed(Seed.of(planned.seed()));
        CountedRun run = CountedRun.of(scenario, experiment.crashesLeader(), simulator);
        ElectionCount count = run.count();
        Optional<String> abort = run.abort();
        boolean hasMissedLeader = abort.isEmpty()
                && run.doubtAboutLeader().isEmpty()
                && experiment.crashesLeader()
                && !count.hasLeaderCrashed();
        return new Trial(
                planned.setup(),
                planned.seed(),
                count,
                hasMissedLeader,
                abort,
                Trial.failureOf(run.asWritten()),
                run.doubtAboutLeader());
    }

    /// The command for the smallest run that went wrong, or else for a run of the largest size.
    private Command runCommand(List<CostRow> rows, Consent consent) {
        Trial shown = rows.stream()
                .flatMap(row -> row.trials().stream())
                .filter(trial -> !trial.isFinished() || trial.failure().isPresent())
                .min(Comparator.comparing(Trial::isFinished))
                .orElse(rows.getLast().trials().getFirst());
        Request run = shown.setup().request().withSeed(Optional.of(Long.toString(shown.seed())));
        return workspace.call().with(run.command(consent));
    }
}
