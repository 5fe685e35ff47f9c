package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.check.ClientRequest;
import dsim.check.Doubt;
import dsim.check.Verdict;
import dsim.document.Section;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Duty;
import dsim.scenarios.program.check.FinishedElection;
import dsim.scenarios.run.judge.Doubts;
import dsim.scenarios.run.judge.Ending;
import dsim.scenarios.run.trail.Causes;
import dsim.scenarios.run.trail.Trail;
import dsim.trace.Digest;
import java.util.List;
import java.util.Optional;

/// The result of a simulated or live run that has ended.
///
/// Only dsim creates a result, so the record may gain components.
///
/// @param scenario the scenario
/// @param outcome passed, failed or vacuous
/// @param digest the digest of all events, as 32 hexadecimal digits
/// @param marks the checkpoints of the digest, to locate the first difference from another run
/// @param virtualNanos the virtual time at the end
/// @param verdicts the results of the expectations in the order of the scenario, then the verdict on an exception or
///     exceeded limit
/// @param ledger the effects of each fault
/// @param metrics the metrics by name
/// @param roles the changes of roles over time
/// @param sections the sections that the algorithms add to the report
/// @param theory the theoretical results that apply to the run, one sentence each
/// @param limitations the [#warnings] with their kinds
/// @param doubts what dsim could only guess; the verdicts and metrics already allow for it
/// @param thrown the exception of an actor that ended the run
/// @param ending how the run has ended
/// @param plannedFaults the number of faults that the scenario lists; the later faults were drawn from the seed
/// @param finishedElection the election of the programs, if they have all exited in agreement
/// @param duties the duties that the checkers of programs have judged
/// @param causes the causes of a failed or vacuous run, if dsim has searched for them
/// @param trail the events that led to the first failure; empty if the run has not failed, or was not explained
/// @param story the story of the first failure, under the same condition as the trail
/// @param hints the likely reasons why programs have not passed
public record RunResult(
        Scenario scenario,
        Status outcome,
        String digest,
        Digest.Checkpoints marks,
        long virtualNanos,
        ImmutableList<Verdict> verdicts,
        FaultReport ledger,
        ImmutableSortedMap<String, Measured> metrics,
        ImmutableList<RoleChange> roles,
        ImmutableList<Section> sections,
        ImmutableList<String> theory,
        ImmutableList<Warning> limitations,
        Doubts doubts,
        Optional<Throwable> thrown,
        Ending ending,
        int plannedFaults,
        Optional<FinishedElection> finishedElection,
        ImmutableList<Duty> duties,
        Optional<Causes> causes,
        ImmutableList<Trail.Row> trail,
        Optional<FailureStory> story,
        ProgramHints hints) {

    /// The limitations of the result, one sentence each.
    public ImmutableList<String> warnings() {
        return ImmutableList.copyOf(Lists.transform(limitations, Warning::text));
    }

    /// The number of client requests with an outcome.
    public long requests(ClientRequest.Outcome withOutcome) {
        Measured count = metrics.get(RunMetrics.nameOf(withOutcome));
        return count == null ? 0 : (long) count.value().orElse(0);
    }

    /// The number of events in the digest, which is also the number of events in the log.
    public long events() {
        return marks.events();
    }

    /// Whether a longer run might give a check of the scenario another verdict. Internal: may change in any release.
    public boolean mayChangeLater(Verdict verdict) {
        int position = verdicts.indexOf(verdict);
        return position < scenario.claims().size()
                && Ending.mayChangeLater(scenario.claims().get(position), verdict, virtualNanos);
    }

    /// Whether Ctrl-C or a listener has stopped the run.
    public boolean isInterrupted() {
        return ending == Ending.INTERRUPTED;
    }

    /// Returns this result; empty if the run was interrupted.
    public Optional<RunResult> unlessInterrupted() {
        return isInterrupted() ? Optional.empty() : Optional.of(this);
    }

    /// Returns the metrics of a run that has reached its end.
    ///
    /// @throws IllegalStateException if an exception, a limit or a listener has ended the run early
    public ImmutableSortedMap<String, Measured> finalMetrics() {
        if (!ending.hasFinalState()) {
            throw new IllegalStateException(verdicts.getLast().explanation(), thrown.orElse(null));
        }
        return metrics;
    }

    /// This result with another outcome and other verdicts. Internal: may change in any release.
    public RunResult withVerdicts(Status newOutcome, Iterable<Verdict> newVerdicts) {
        Copy copy = new Copy(this);
        copy.outcome = newOutcome;
        copy.verdicts = ImmutableList.copyOf(newVerdicts);
        return copy.build();
    }

    /// This result with further doubts, which concern none of its checks and metrics. Internal: may change in any
    /// release.
    public RunResult doubting(List<Doubt> more) {
        Copy copy = new Copy(this);
        copy.doubts = new Doubts(ImmutableList.copyOf(Iterables.concat(doubts.all(), more)));
        copy.outcome = copy.doubts.qualified(outcome);
        return copy.build();
    }

    /// This result as a vacuous one, with further verdicts that say why.
    RunResult vacuous(Verdict... reasons) {
        return withVerdicts(Status.VACUOUS, Iterables.concat(verdicts, ImmutableList.copyOf(reasons)));
    }

    /// This result with the drawn faults counted as planned, so that its story lists all faults. Internal: may change
    /// in any release.
    public RunResult withAllFaultsPlanned() {
        Copy copy = new Copy(this);
        copy.plannedFaults = ledger.lines().size();
        return copy.build();
    }

    /// This result with the metrics, warnings, duties and hints that are known once all programs have ended.
    RunResult withFindings(
            ImmutableSortedMap<String, Measured> allMetrics,
            List<Warning> allWarnings,
            List<Duty> judged,
            ProgramHints found) {
        Copy copy = new Copy(this);
        copy.metrics = allMetrics;
        copy.warnings = ImmutableList.copyOf(allWarnings);
        copy.duties = ImmutableList.copyOf(judged);
        copy.hints = found;
        return copy.build();
    }

    /// This result with its causes, its trail and its story. The sections that show the causes come before all other
    /// sections.
    RunResult withExplanation(
            Optional<Causes> found, List<Trail.Row> rows, Optional<FailureStory> told, List<? extends Section> first) {
        Copy copy = new Copy(this);
        copy.causes = found;
        copy.story = told;
        copy.trail = ImmutableList.copyOf(rows);
        copy.sections = ImmutableList.copyOf(Iterables.concat(first, sections));
        return copy.build();
    }

    /// This result with more sections after its own.
    RunResult withLast(List<? extends Section> last) {
        Copy copy = new Copy(this);
        copy.sections = ImmutableList.copyOf(Iterables.concat(sections, last));
        return copy.build();
    }

    /// The components that later steps of a run may replace.
    private static final class Copy {

        private final RunResult original;
        private Status outcome;
        private ImmutableList<Verdict> verdicts;
        private ImmutableSortedMap<String, Measured> metrics;
        private ImmutableList<Section> sections;
        private ImmutableList<Warning> warnings;
        private int plannedFaults;
        private ImmutableList<Duty> duties;
        private Optional<Causes> causes;
        private ImmutableList<Trail.Row> trail;
        private Optional<FailureStory> story;
        private ProgramHints hints;
        private Doubts doubts;

        Copy(RunResult original) {
            this.original = original;
            outcome = original.outcome;
            verdicts = original.verdicts;
            metrics = original.metrics;
            sections = original.sections;
            warnings = original.limitations;
            plannedFaults = original.plannedFaults;
            duties = original.duties;
            causes = original.causes;
            trail = original.trail;
            story = original.story;
            hints = original.hints;
            doubts = original.doubts;
        }

        RunResult build() {
            return new RunResult(
                    original.scenario,
                    outcome,
                    original.digest,
                    original.marks,
                    original.virtualNanos,
                    verdicts,
                    original.ledger,
                    metrics,
                    original.roles,
                    sections,
                    original.theory,
                    warnings,
                    doubts,
                    original.thrown,
                    original.ending,
                    plannedFaults,
                    original.finishedElection,
                    duties,
                    causes,
                    trail,
                    story,
                    hints);
        }
    }
}
