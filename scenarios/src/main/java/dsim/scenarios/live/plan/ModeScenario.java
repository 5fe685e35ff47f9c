package dsim.scenarios.live.plan;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The scenario of a live mode. The command line sets parameters and other keys of it.
public final class ModeScenario {

    private final AlgorithmRegistry registry;
    private final ResourceLoader files;
    private final String name;
    private final String yaml;
    private final Tree.Mapping groups;
    private final String main;
    private final List<String> overrides = new ArrayList<>();

    /// Creates the scenario of a mode.
    ///
    /// @param files loads the files that parameters name
    /// @param yaml a scenario file without `seed` and `stop`
    /// @param algorithm the one whose first group is the main group
    /// @throws IllegalArgumentException if no group runs the algorithm
    public ModeScenario(AlgorithmRegistry registry, ResourceLoader files, String name, String yaml, String algorithm) {
        this.registry = registry;
        this.files = files;
        this.name = name;
        this.yaml = yaml;
        this.groups = YamlText.read(Source.java(name, yaml), new Diagnostics())
                .flatMap(scenario -> ((Tree.Mapping) scenario).value("nodes"))
                .map(Tree.Mapping.class::cast)
                .orElseThrow(
                        () -> new IllegalArgumentException("the scenario of '" + name + "' has no nodes: " + yaml));
        this.main = groups.entries().keySet().stream()
                .filter(group -> run(group).equals(algorithm))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no group of '" + name + "' runs " + algorithm));
        overrides.add("stop.when=quiescent");
    }

    private Tree.Mapping group(String group) {
        return (Tree.Mapping) groups.value(group).orElseThrow();
    }

    private String run(String group) {
        return group(group).text("run").orElseThrow();
    }

    /// Sets a parameter in the main group, and in each other group that has a parameter of that name and does not set
    /// it.
    public ModeScenario param(String parameter, Tree value) {
        for (String group : groups.entries().keySet()) {
            if (group.equals(main) || isOpen(group, parameter)) {
                overrides.add("nodes." + group + ".params." + parameter + "=" + FlowText.of(value));
            }
        }
        return this;
    }

    /// Whether a node or group has this name.
    public boolean has(String name) {
        return groups.entries().containsKey(name);
    }

    /// The value of a parameter that the main group sets, as it is written there.
    public Optional<String> value(String parameter) {
        return value(main, parameter);
    }

    private Optional<String> value(String group, String parameter) {
        return group(group)
                .value("params")
                .flatMap(params -> ((Tree.Mapping) params).value(parameter))
                .map(FlowText::of);
    }

    private boolean isOpen(String group, String parameter) {
        return value(group, parameter).isEmpty()
                && ConfigSchema.of(registry.algorithm(run(group)).orElseThrow().config()).parameters().stream()
                        .anyMatch(each -> each.name().equals(parameter));
    }

    /// Sets any key of the main group, such as `clock.offset=5s`.
    public ModeScenario set(String pathAndValue) {
        overrides.add("nodes." + main + "." + pathAndValue);
        return this;
    }

    /// Replaces the checks by a list such as `[{always: loops-pay}]`.
    public ModeScenario expect(String checks) {
        overrides.add("expect=" + checks);
        return this;
    }

    /// Compiles the scenario; its nodes may send to `HOST:PORT`.
    public ParseResult read(long seed) {
        String file = name + ".yaml";
        return new ScenarioReader(registry)
                .live(ImmutableMap.of())
                .read(
                        file,
                        wanted -> wanted.equals(file) ? yaml.getBytes(StandardCharsets.UTF_8) : files.read(wanted),
                        Overrides.of(overrides).withSeed(Long.toUnsignedString(seed)));
    }
}
