package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import dsim.check.ClientRequest;
import dsim.check.Verdict;
import dsim.document.Section;
import dsim.document.Status;
import dsim.fault.FaultReport;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.judge.Ending;
import dsim.trace.Digest;
import java.util.Optional;

/**
 * The result of a run.
 *
 * @param scenario the scenario
 * @param outcome passed, failed or vacuous
 * @param digest the digest of all events, as 32 hexadecimal digits
 * @param marks the checkpoints of the digest, to locate the first difference from another run
 * @param virtualNanos the virtual time at the end
 * @param verdicts the results of the expectations in the order of the scenario, then the verdict on an exception or
 *     exceeded limit
 * @param ledger the effects of each fault
 * @param metrics the metrics by name
 * @param roles the changes of roles over time
 * @param sections the sections that the algorithms add to the report
 * @param theory the theoretical results that apply to the run, one sentence each
 * @param warnings the limitations of the result, one sentence each
 * @param thrown the exception of an actor that ended the run
 */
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
        ImmutableList<String> warnings,
        Optional<Throwable> thrown) {

    /** The number of client requests with an outcome. */
    public long requests(ClientRequest.Outcome withOutcome) {
        Measured count = metrics.get(RunMetrics.nameOf(withOutcome));
        return count == null ? 0 : (long) count.value().orElse(0);
    }

    /** The number of events in the digest, which is also the number of events in the log. */
    public long events() {
        return marks.events();
    }

    /** Whether a longer run might give a check of the scenario another verdict. Internal: may change in any release. */
    public boolean mayChangeLater(Verdict verdict) {
        int position = verdicts.indexOf(verdict);
        return position < scenario.claims().size()
                && Ending.mayChangeLater(scenario.claims().get(position), verdict, virtualNanos);
    }

    /** This result with more sections before its own. */
    RunResult withFirst(ImmutableList<Section> first) {
        return withSections(Iterables.concat(first, sections));
    }

    /** This result with a section after its own. */
    RunResult withLast(Section last) {
        return withSections(Iterables.concat(sections, ImmutableList.of(last)));
    }

    private RunResult withSections(Iterable<Section> all) {
        return new RunResult(
                scenario,
                outcome,
                digest,
                marks,
                virtualNanos,
                verdicts,
                ledger,
                metrics,
                roles,
                ImmutableList.copyOf(all),
                theory,
                warnings,
                thrown);
    }

    /** This result as a vacuous one, with further verdicts that say why. */
    RunResult vacuous(Verdict... reasons) {
        return withVerdicts(Status.VACUOUS, Iterables.concat(verdicts, ImmutableList.copyOf(reasons)));
    }

    /** This result with another outcome and other verdicts. Internal: may change in any release. */
    public RunResult withVerdicts(Status newOutcome, Iterable<Verdict> newVerdicts) {
        return new RunResult(
                scenario,
                newOutcome,
                digest,
                marks,
                virtualNanos,
                ImmutableList.copyOf(newVerdicts),
                ledger,
                metrics,
                roles,
                sections,
                theory,
                warnings,
                thrown);
    }
}
