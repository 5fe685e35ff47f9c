package dsim.scenarios.registry;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.AlgorithmDefinition;
import java.util.Optional;

/// A Java file whose classes are loaded, and what it adds to the scenarios that run it.
///
/// @param checks the methods with `@Always` or `@Finally`
/// @param automaticChecks the checks that follow from calls of `lead` and `decide`
/// @param metrics the names of the methods with `@Measure` or `@Formula`
/// @param scenario the YAML in `@Node.Scenario`
public record NodeFile(
        NodeSource source,
        AlgorithmDefinition<?, ?, ?> algorithm,
        ImmutableList<Check> checks,
        ImmutableList<Check> automaticChecks,
        ImmutableList<String> metrics,
        Optional<String> scenario) {

    /// An entry of `expect`.
    ///
    /// @param when `always` or `finally`
    public record Check(String when, String name) {}
}
