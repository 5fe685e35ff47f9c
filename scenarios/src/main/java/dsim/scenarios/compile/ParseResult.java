package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.DiagnosticFormatter;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.SourceRange;
import java.util.Optional;

/// The result of reading a scenario.
///
/// @param scenario the scenario; present if there are no errors
/// @param problems the errors, in the order of the file
/// @param warnings the warnings, in the order of the file
/// @param resolved the scenario as YAML with all defaults, and with comments on the source of each value; present if
///     there are no errors. Reading it gives an equal scenario
/// @param definition the same YAML without comments
/// @param draft the scenario as written, with overrides, for editing; present if there are no errors
/// @param sources the source of each value by path, such as `faults[0].at`; present if there are no errors
/// @param setAside the checks that were removed, because they hold only for the scenario as written
public record ParseResult(
        Optional<Scenario> scenario,
        ImmutableList<Diagnostic> problems,
        ImmutableList<Diagnostic> warnings,
        Optional<String> resolved,
        Optional<String> definition,
        Optional<ScenarioDraft> draft,
        ImmutableMap<String, SourceRange> sources,
        RemovedChecks setAside) {

    static ParseResult broken(Diagnostics diagnostics) {
        return new ParseResult(
                Optional.empty(),
                diagnostics.problems(),
                diagnostics.warnings(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                ImmutableMap.of(),
                RemovedChecks.NONE);
    }

    /// This result for a scenario from which further checks were removed before it was read.
    public ParseResult withSetAside(RemovedChecks earlier) {
        return new ParseResult(
                scenario, problems, warnings, resolved, definition, draft, sources, earlier.and(setAside));
    }

    /// The formatted errors, terminated by a line end; empty if there are none.
    public String problemReport() {
        return DiagnosticFormatter.of(problems, "problem");
    }

    /// The problems and then the warnings, in lines of a width.
    public String report(int width) {
        return DiagnosticFormatter.of(problems, "problem", width) + DiagnosticFormatter.of(warnings, "warning", width);
    }

    /// The scenario.
    ///
    /// @throws IllegalArgumentException if there are errors; the message contains all of them
    public Scenario orThrow() {
        return scenario.orElseThrow(() -> new IllegalArgumentException(problemReport()));
    }
}
