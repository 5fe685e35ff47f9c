package dsim.scenarios.measure.compare;

import dsim.scenarios.compile.Edit;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.Stop;
import dsim.scenarios.request.Request;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// The run with which a changed run is compared. It goes on as long as the changed run, but only the user can cut it
/// short: if the changed run has simply finished sooner, cutting the slower run would hide its cost.
///
/// @param before the request without the change
/// @param result the result of the changed request
record UnchangedRun(Request before, Request changed, RunResult result) {

    /// A market's fee decides which opportunities exist. So what a worse network misses shows only if both runs pay the
    /// same fee.
    List<Edit> sharedEdits() {
        List<Edit> change = changed.newEdits().stream()
                .filter(edit -> !before.edits().contains(edit))
                .toList();
        boolean changesNetwork = change.stream().anyMatch(edit -> edit.isWithin("network") || edit.isWithin("faults"));
        List<Edit> fees = change.stream()
                .filter(edit -> edit.path().endsWith(".params.fee"))
                .toList();
        boolean changesBoth = changesNetwork && !fees.isEmpty();
        return changesBoth && before.with(fees).compiles() ? fees : List.of();
    }

    /// Tells the reader about the [#sharedEdits].
    Optional<String> remark() {
        return sharedEdits().stream()
                .reduce((_, later) -> later)
                .map(fee -> "Both runs pay the new fee of " + fee.text() + ".");
    }

    /// The request with its own end.
    Request whole() {
        return before.with(sharedEdits());
    }

    /// Whether a whole run of this span can be compared as it is. Otherwise, use [#withSameEnd].
    boolean accepts(Span whole) {
        Stop stop = result.scenario().stop();
        Optional<Duration> latestEnd = stop.latest().or(stop::at);
        boolean isCut = changed.setsEnd()
                && latestEnd.filter(end -> end.toNanos() < whole.nanos()).isPresent();
        return isCut ? whole.isLike(Span.of(result)) : whole.covers(result);
    }

    /// The request with the end of the changed run.
    Request withSameEnd() {
        return whole().withEndOf(changed, Duration.ofNanos(result.virtualNanos()));
    }

    RunResult run(TraceSink listener) {
        RunResult whole = ScenarioRun.evaluate(scenarioOf(whole()), listener);
        return accepts(Span.of(whole)) ? whole : ScenarioRun.evaluate(scenarioOf(withSameEnd()), listener);
    }

    /// Compiles a request without warnings, because the user has not asked for this run.
    static Scenario scenarioOf(Request request) {
        Scenario scenario = request.read().orThrow();
        return request.end().map(scenario::until).orElse(scenario);
    }
}
