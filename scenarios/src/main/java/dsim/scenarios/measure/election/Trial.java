package dsim.scenarios.measure.election;

import dsim.check.Doubt;
import dsim.check.Verdict;
import dsim.document.Numbers;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.Request;
import dsim.scenarios.run.RunResult;
import java.util.Comparator;
import java.util.Optional;

/// One run of the study.
///
/// @param hasMissedLeader whether the leader should have crashed, but no crash has hit a leader
/// @param abort the exception or limit that has cut the count short
/// @param failure the first failed check of the scenario, with its explanation
/// @param doubtAboutLeader why dsim cannot tell which node leads, and so cannot tell when an election is over
record Trial(
        Setup setup,
        long seed,
        ElectionCount observed,
        boolean hasMissedLeader,
        Optional<String> abort,
        Optional<String> failure,
        Optional<Doubt> doubtAboutLeader) {

    /// The scenario for one row of the report.
    ///
    /// @param size the wanted number of live nodes
    /// @param loss the share of lost messages; empty for the scenario's own loss
    record Setup(int size, Optional<Double> loss, Request request, Scenario scenario) {

        /// Such as `16 nodes and 5 % loss`.
        String phrase() {
            return Numbers.counted(size, "node")
                    + lossText().map(text -> " and " + text + " loss").orElse("");
        }

        Optional<String> lossText() {
            return loss.map(share -> Numbers.significant(100 * share, 6) + " %");
        }
    }

    /// An exception or a limit adds one verdict beyond the scenario's checks.
    static Optional<String> abortOf(RunResult run) {
        return run.verdicts().stream()
                .skip(run.scenario().claims().size())
                .map(Verdict::explanation)
                .findFirst();
    }

    static Optional<String> failureOf(RunResult run) {
        return run.verdicts().stream()
                .filter(verdict -> !verdict.holds())
                .min(Comparator.comparingLong(Verdict::atNanos))
                .map(verdict -> verdict.name() + ": " + verdict.explanation());
    }

    /// Whether the faults have left another number of live nodes than the study wanted.
    boolean hasOtherSize() {
        return abort.isEmpty() && doubtAboutLeader.isEmpty() && !hasMissedLeader && observed.live() != setup.size();
    }

    /// The count; empty if the run did not hold the election that the study asks about.
    Optional<ElectionCount> count() {
        return abort.isPresent() || doubtAboutLeader.isPresent() || hasMissedLeader || hasOtherSize()
                ? Optional.empty()
                : Optional.of(observed);
    }

    /// The doubt that withholds the cost of this run, if it would otherwise have one.
    Optional<Doubt> doubt() {
        return doubtAboutLeader.or(
                () -> count().filter(ElectionCount::isFinished).flatMap(ElectionCount::withholding));
    }

    Optional<Double> secondsToAgree() {
        return count().flatMap(ElectionCount::secondsToAgree);
    }

    boolean hasAgreed() {
        return secondsToAgree().isPresent();
    }

    boolean isFinished() {
        return count().filter(ElectionCount::isFinished).isPresent();
    }

    Optional<String> objection() {
        return count().flatMap(ElectionCount::objection);
    }
}
