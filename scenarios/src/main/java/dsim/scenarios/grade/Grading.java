package dsim.scenarios.grade;

import com.google.common.base.Stopwatch;
import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.hunt.AimedFaults;
import dsim.scenarios.hunt.Evidence;
import dsim.scenarios.hunt.shrink.ListMinimizer;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.DisturbedException;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.ProcessDiedException;
import dsim.scenarios.program.Variation;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.judge.Ending;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.PinnedFiles;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.storage.Journal;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Runs the seeds of a hunt for each student, and keeps the runs in a journal. Students may be graded in parallel.
///
/// To save time, `grade` skips a student's remaining seeds after "did not start" or "endless loop". A program that is
/// merely slow is still run with all seeds, so the marks do not depend on how busy the machine is.
public final class Grading {

    /// The seeds and the limit, which are the same for all students.
    ///
    /// @param isAimed whether random faults [aim][AimedFaults] at messages
    /// @param runLimit the processor time for one run
    public record Plan(ImmutableList<Seed> seeds, boolean isAimed, Duration runLimit) {}

    private final Plan plan;
    private final Journal journal;
    private final Ticker clock;
    private final TraceSink events;
    private final BooleanSupplier isInterrupted;
    private final Consumer<String> remarks;

    /// The runs that this grading has made or counted as reused, by their keys and seeds.
    private final Set<String> known = new HashSet<>();

    private long reused;

    /// Creates a grading.
    ///
    /// @param events sees all events; may stop a run
    /// @param isInterrupted whether the user has stopped the command
    /// @param remarks receives a sentence on each folder whose seeds take longer than one run may
    public Grading(
            Plan plan,
            Journal journal,
            Ticker clock,
            TraceSink events,
            BooleanSupplier isInterrupted,
            Consumer<String> remarks) {
        this.isInterrupted = isInterrupted;
        this.remarks = remarks;
        this.plan = plan;
        this.journal = journal;
        this.clock = clock;
        this.events = events;
    }

    /// How many runs the journal had.
    public synchronized long reused() {
        return reused;
    }

    /// The mark of a student; empty if a run was stopped. If any run is disturbed, the student gets no result.
    public Optional<Mark> mark(Submission submission, ImmutableSet<Variation> variations) {
        try {
            Mark mark = hunt(submission, variations, plan.seeds());
            if (mark.result() != Mark.Result.PASSED && !variations.isEmpty() && mayHavePoints(mark)) {
                Mark plain = hunt(submission, ImmutableSet.of(), plan.seeds());
                if (plain.hasPoints()) {
                    return Optional.of(worsening(plain, mark).map(plain::with).orElse(plain));
                }
            }
            return Optional.of(explained(mark));
        } catch (DisturbedException e) {
            return Optional.of(Mark.of(submission, variations, List.of(), Optional.of(e)));
        } catch (RunStoppedException _) {
            return Optional.empty();
        }
    }

    /// A checker names no duties in a run that a variation has cut short.
    private static boolean mayHavePoints(Mark mark) {
        return mark.hasPoints()
                || ((mark.obstacle().isPresent()
                                || mark.result() == Mark.Result.OPEN
                                || mark.finding().kind() == Mark.Kind.ENDLESS)
                        && Checker.isIn(Submission.compiled(mark.submission().draft())));
    }

    /// The mark with the variations that its result needs.
    private Mark explained(Mark mark) {
        Mark.Finding finding = mark.finding();
        boolean isShownByRun = finding.kind() == Mark.Kind.FAILED_CHECK
                || finding.kind() == Mark.Kind.ENDLESS
                || (finding.kind() == Mark.Kind.UNTESTED
                        && mark.runs().get(finding.run()).summary().outcome() == Status.VACUOUS);
        ImmutableList<Variation> needed = isShownByRun ? needed(mark) : ImmutableList.of();
        if (needed.isEmpty()) {
            return mark;
        }
        Mark without = hunt(mark.submission(), without(mark.variations(), needed), plan.seeds());
        return mark.needing(new Mark.Need(needed, without.result() == Mark.Result.PASSED));
    }

    /// The duties that fail only with variations, or else the reason why only variations keep a student from passing.
    private Optional<Mark.Varied> worsening(Mark plain, Mark varied) {
        Map<Duty.Id, String> further =
                Maps.difference(varied.checks(), plain.checks()).entriesOnlyOnLeft();
        for (int i = 0; i < varied.runs().size(); i++) {
            GradedRun run = varied.runs().get(i);
            for (CheckResult failure : varied.failedIn(run)) {
                if (further.containsKey(failure.id())) {
                    ImmutableList<Variation> needed =
                            needed(varied, i, single -> single.checks().containsKey(failure.id()));
                    String observed = "seed " + run.seed() + ": " + failure.name() + ": " + failure.says();
                    return Optional.of(new Mark.Varied(
                            String.join(", ", further.values()),
                            run.nouns(needed),
                            new Mark.Finding(Mark.Kind.FAILED_CHECK, i, run.withException(observed)),
                            varied.variations(),
                            run.summary().isDecidedByPlan()));
                }
            }
        }
        if (plain.result() != Mark.Result.PASSED) {
            return Optional.empty();
        }
        Mark.Finding finding = varied.finding();
        ImmutableList<Variation> needed =
                needed(varied, finding.run(), single -> single.result() != Mark.Result.PASSED);
        return Optional.of(new Mark.Varied(
                finding.kind().toString(),
                varied.nouns(needed),
                finding,
                varied.variations(),
                varied.seedOfPlan().isPresent()));
    }

    /// The mark of the teacher's solution, without the variations that keep it from passing; empty if a run was
    /// stopped. If it does not pass, no variation is the cause.
    ///
    /// @throws DisturbedException if a run is disturbed, since the variations for the whole class depend on this mark
    public Optional<Mark> markReference(Submission reference, ImmutableSet<Variation> variations) {
        try {
            Mark mark = hunt(reference, variations, plan.seeds());
            while (mark.result() != Mark.Result.PASSED && !mark.variations().isEmpty()) {
                ImmutableList<Variation> needed = needed(mark);
                mark = hunt(
                        reference,
                        needed.isEmpty() ? ImmutableSet.of() : without(mark.variations(), needed),
                        plan.seeds());
            }
            return Optional.of(mark);
        } catch (RunStoppedException _) {
            return Optional.empty();
        }
    }

    private static ImmutableSet<Variation> without(Set<Variation> variations, List<Variation> some) {
        return Sets.difference(variations, ImmutableSet.copyOf(some)).immutableCopy();
    }

    /// The fewest variations with which the seed that decides a mark still has its outcome.
    private ImmutableList<Variation> needed(Mark mark) {
        Status outcome = mark.decidingRun().map(run -> run.summary().outcome()).orElse(Status.FAIL);
        return needed(
                mark,
                mark.finding().run(),
                single -> single.runs().isEmpty()
                        || single.runs().getFirst().summary().outcome() == outcome);
    }

    /// The fewest variations with which the mark of a single seed still shows something.
    private ImmutableList<Variation> needed(Mark mark, int run, Predicate<Mark> shows) {
        List<Seed> seed = plan.seeds().subList(run, run + 1);
        return ListMinimizer.minimal(
                mark.variations().asList(),
                left -> shows.test(hunt(mark.submission(), ImmutableSet.copyOf(left), seed)));
    }

    /// Throws a [RunStoppedException] if a run was stopped.
    private Mark hunt(Submission submission, ImmutableSet<Variation> variations, List<Seed> seeds) {
        List<GradedRun> runs = new ArrayList<>();
        Optional<ProgramException> obstacle = Optional.empty();
        try {
            if (submission.lack().isEmpty()) {
                hunt(submission, variations, seeds, runs);
            }
        } catch (DisturbedException e) {
            throw e; // the callers compare marks, and would blame a variation for it
        } catch (ProgramException e) {
            obstacle = Optional.of(e);
        }
        return Mark.of(submission, variations, runs, obstacle);
    }

    /// Adds a run for each seed. Wall time only causes a remark, so that a busy machine gives the same marks.
    private void hunt(
            Submission submission, ImmutableSet<Variation> variations, List<Seed> seeds, List<GradedRun> runs) {
        ScenarioDraft draft = submission.varied(variations);
        Scenario scenario = Submission.compiled(draft);
        PinnedFiles files = PinnedFiles.of(scenario);
        String key = journal.keyOf(scenario, draft.text() + plan.isAimed() + submission.teachers());
        Stopwatch watch = Stopwatch.createStarted(clock);
        boolean isSlow = false;
        for (Seed seed : seeds) {
            if (!isSlow && watch.elapsed().compareTo(plan.runLimit()) > 0) {
                isSlow = true;
                remarks.accept(submission.folder() + " has taken "
                        + watch.elapsed().toSeconds() + " s for " + runs.size() + " of " + seeds.size() + " seeds");
            }
            GradedRun run =
                    find(key, seed).orElseGet(() -> keep(key, persevere(scenario.withSeed(seed), files, submission)));
            runs.add(run);
            if (run.isLast()) {
                return;
            }
        }
    }

    /// Whether the machine can make the first run of a mark once more.
    boolean canRepeat(Mark mark) {
        try {
            Scenario scenario = Submission.compiled(mark.submission().varied(mark.variations()));
            run(scenario.withSeed(plan.seeds().getFirst()), PinnedFiles.NONE, mark.submission());
            return true;
        } catch (ProgramException | RunStoppedException _) {
            return false;
        }
    }

    /// The scenario with its seed as it is run.
    public Scenario aimed(Scenario scenario) {
        return plan.isAimed() ? AimedFaults.of(scenario, events, new TimeLimit(plan.runLimit())) : scenario;
    }

    /// Makes a run, and repeats it once if a process has died. A program that crashes its process does so again.
    private GradedRun persevere(Scenario scenario, PinnedFiles files, Submission submission) {
        try {
            return run(scenario, files, submission);
        } catch (ProcessDiedException _) {
            if (isInterrupted.getAsBoolean()) { // Ctrl-C also reaches the programs
                throw new RunStoppedException("interrupted");
            }
            return run(scenario, files, submission);
        }
    }

    private GradedRun run(Scenario scenario, PinnedFiles files, Submission submission) {
        ImmutableSet<Address> teachers = scenario.nodes(
                        group -> submission.teachers().contains(group.name()))
                .collect(ImmutableSet.toImmutableSet());
        Incidents ofDrawn = new Incidents(scenario, teachers);
        Incidents ofPlan = new Incidents(scenario, teachers);
        Evidence.FinalStates endings = new Evidence.FinalStates();

        int planned = scenario.faults().entries().size();
        RunResult drawn = evaluate(aimed(scenario), planned, ofDrawn, endings);
        boolean isEndless = drawn.ending() == Ending.EVENT_LIMIT || drawn.ending() == Ending.OTHER_LIMIT;
        Judgement judgement = Judgement.ofEachCheck(
                        scenario,
                        files,
                        drawn,
                        isEndless ? PlannedFaultsOnly.NONE : submission.plan(),
                        alone -> evaluate(alone, planned, ofPlan))
                .orElseThrow(() -> new RunStoppedException("interrupted"));
        Incidents incidents = judgement.worsePlan().isPresent() ? ofPlan : ofDrawn;
        return new GradedRun(
                RunSummary.of(judgement),
                Evidence.of(judgement, scenario, endings),
                incidents.first(),
                CheckResult.in(judgement.result()),
                JudgedDuties.of(judgement.result(), drawn, submission.checksWithPoints()),
                incidents.idleRules());
    }

    /// Makes one run within the limit of processor time.
    private RunResult evaluate(Scenario scenario, int planned, Incidents incidents, TraceSink... listeners) {
        TimeLimit limit = new TimeLimit(plan.runLimit());
        SimulatedRun simulation = new SimulatedRun(scenario, events, incidents, limit);
        List.of(listeners).forEach(simulation::listener);
        RunResult run = simulation.plannedFaults(planned).evaluate();
        limit.check(run, Optional.ofNullable(incidents.first().get(GradedRun.Note.GAVE_UP)));
        return run;
    }

    private synchronized Optional<GradedRun> find(String key, Seed seed) {
        Optional<RunSummary> kept = journal.find(key, seed);
        if (known.add(key + seed) && kept.isPresent()) {
            reused++;
        }
        return kept.flatMap(summary -> journal.details(key, seed).map(json -> RunDetails.parse(summary, json)));
    }

    /// Ctrl-C also reaches the programs and checkers, so a run that ends after it is not kept.
    private synchronized GradedRun keep(String key, GradedRun run) {
        if (isInterrupted.getAsBoolean()) {
            throw new RunStoppedException("interrupted");
        }
        try {
            journal.keep(key, run.summary(), RunDetails.json(run));
            return run;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
