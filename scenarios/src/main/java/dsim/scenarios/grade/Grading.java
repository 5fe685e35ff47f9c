package dsim.scenarios.grade;

import com.google.common.collect.ImmutableList;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.study.Journal;
import dsim.scenarios.study.RunSummary;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/** Runs the seeds of a hunt for each student, and keeps the runs in a journal. Students may be graded in parallel. */
public final class Grading {

    private final ImmutableList<Seed> seeds;
    private final Journal journal;
    private final TraceSink events;
    private final AtomicLong reused = new AtomicLong();

    /**
     * Creates a grading.
     *
     * @param events sees all events; may stop a run
     */
    public Grading(ImmutableList<Seed> seeds, Journal journal, TraceSink events) {
        this.seeds = seeds;
        this.journal = journal;
        this.events = events;
    }

    /** How many runs the journal had. */
    public long reused() {
        return reused.get();
    }

    /** The mark of a student; empty if a run was stopped. */
    public Optional<Mark> mark(Submission submission) {
        List<RunSummary> runs = new ArrayList<>();
        try {
            if (submission.lack().isEmpty() && !hunt(submission.draft(), runs)) {
                return Optional.empty();
            }
            return Optional.of(new Mark(submission, ImmutableList.copyOf(runs), Optional.empty()));
        } catch (ProgramException e) {
            return Optional.of(
                    new Mark(submission, ImmutableList.copyOf(runs), Optional.of(String.valueOf(e.getMessage()))));
        }
    }

    /** Adds the runs of the seeds, and returns whether none was stopped. */
    private boolean hunt(ScenarioDraft draft, List<RunSummary> runs) {
        Scenario scenario =
                draft.compile().orElseThrow(() -> new ProgramException("the folder has changed while it was graded"));
        String key = Journal.keyOf(scenario, draft.text());
        for (Seed seed : seeds) {
            Optional<RunSummary> kept = find(key, seed);
            RunSummary run = kept.orElseGet(() -> run(scenario.withSeed(seed)));
            if (hasFailed(run, ScenarioRun.NOT_STOPPED)) {
                return false;
            } else if (kept.isEmpty()) {
                keep(key, run);
            }
            runs.add(run);
            if (hasFailed(run, Mark.STARTS) || hasFailed(run, ScenarioRun.WITHIN_LIMITS)) {
                break;
            }
        }
        return true;
    }

    private static boolean hasFailed(RunSummary run, String check) {
        return run.failed().stream().anyMatch(failure -> failure.check().equals(check));
    }

    private RunSummary run(Scenario scenario) {
        FailedStart start = new FailedStart();
        RunSummary run = RunSummary.of(ScenarioRun.evaluate(scenario, events, start));
        return start.reason()
                .filter(reason -> run.outcome() != Status.PASS && !hasFailed(run, ScenarioRun.NOT_STOPPED))
                .map(reason -> run.failing(new RunSummary.Failure(Mark.STARTS, reason)))
                .orElse(run);
    }

    private synchronized Optional<RunSummary> find(String key, Seed seed) {
        Optional<RunSummary> kept = journal.find(key, seed);
        kept.ifPresent(any -> reused.incrementAndGet());
        return kept;
    }

    private synchronized void keep(String key, RunSummary run) {
        try {
            journal.keep(key, run);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
