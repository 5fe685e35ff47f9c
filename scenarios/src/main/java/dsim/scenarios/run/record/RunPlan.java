package dsim.scenarios.run.record;

import java.time.Duration;
import java.util.Optional;

/// Everything that determines a run. Equal plans give equal runs.
///
/// @param name the name of the scenario
/// @param version the version of the program
/// @param definition the resolved scenario as YAML
/// @param until the virtual time at which the run stops, if it differs from the scenario's end
public record RunPlan(String name, String version, String definition, Optional<Duration> until) {}
