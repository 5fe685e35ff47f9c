package dsim.scenarios.compile;

import com.google.common.collect.ImmutableMap;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.Json;

/// The JSON Schema of scenario files, for editors. Less strict than the parser.
public final class ScenarioSchema {

    private ScenarioSchema() {}

    /// The schema (draft 2020-12) of scenarios for the algorithms of a registry, terminated by a line end.
    public static String of(AlgorithmRegistry registry) {
        return JsonPrinter.print(json(registry));
    }

    static ImmutableMap<String, Object> json(AlgorithmRegistry registry) {
        return ImmutableMap.<String, Object>builder()
                .put("$schema", "https://json-schema.org/draft/2020-12/schema")
                .put("title", "dsim scenario, format " + Scenario.FORMAT)
                .putAll(new ScenarioFormat(registry).schema())
                .put("$defs", Json.object("target", TargetType.definition()))
                .buildOrThrow();
    }
}
