package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Compiles one scenario that may name the algorithms, checks and measures of a {@link Catalogue}. */
@SuppressWarnings("deprecation") // adapts the deprecated types
final class Compilation {

    /** The algorithm, and its group, that offers the checks and measures which belong to no other. It never runs. */
    private static final String CARRIER = "own-checks";

    private final Catalogue catalogue;
    private final Map<String, Algorithm<?, ?>> own = new LinkedHashMap<>();
    private final PackedValues values = new PackedValues();
    private final Descriptions descriptions = new Descriptions(values, this::compiled);
    private Optional<Scenario> scenario = Optional.empty();

    Compilation(Catalogue catalogue) {
        this.catalogue = catalogue;
        catalogue.ownAlgorithms().forEach(algorithm -> own.put(algorithm.name(), algorithm));
    }

    private Scenario compiled() {
        return scenario.orElseThrow();
    }

    Reading read(String file, Shelf shelf, Overrides overrides) {
        dsim.scenarios.compile.ScenarioReader reader = new dsim.scenarios.compile.ScenarioReader(registry());
        Function<Overrides, ParseResult> compile =
                edits -> reader.read(file, shelf, edits.current(), tree -> values.pack(tree, own));
        boolean needsCarrier =
                !catalogue.checks().isEmpty() || !catalogue.measures().isEmpty();
        ParseResult result =
                compile.apply(needsCarrier ? overrides.withSet("expect=").withSet("measure=") : overrides);
        scenario = result.scenario().map(Scenario::new);
        if (needsCarrier && scenario.isPresent()) {
            ParseResult checks = compile.apply(overrides
                    .withSet("nodes." + CARRIER + ".run=" + CARRIER)
                    .withSet("workload=")
                    .withSet("sweep="));
            if (checks.scenario().isEmpty()) {
                return new Reading(Optional.empty(), checks);
            }
            scenario = Optional.of(withChecksOf(new Scenario(checks.orThrow()), result.orThrow()));
        }
        scenario.ifPresent(this::verify);
        return new Reading(scenario, result);
    }

    private AlgorithmRegistry registry() {
        Map<String, dsim.algorithm.Algorithm<?, ?, ?>> all = new LinkedHashMap<>();
        Map<String, Check> checks = new LinkedHashMap<>();
        Map<String, Measure> measures = new LinkedHashMap<>();
        catalogue.registry().algorithms().forEach(algorithm -> all.put(algorithm.name(), algorithm));
        catalogue.checks().forEach(check -> checks.put(check.name(), check));
        catalogue.measures().forEach(measure -> measures.put(measure.name(), measure));
        own.forEach((name, algorithm) -> {
            all.put(name, descriptions.of(algorithm));
            algorithm.checks().forEach(check -> checks.remove(check.name()));
            algorithm.measures().forEach(measure -> measures.remove(measure.name()));
        });
        all.put(CARRIER, descriptions.offering(CARRIER, checks.values(), measures.values()));
        return AlgorithmRegistry.of(ImmutableList.copyOf(all.values()));
    }

    private void verify(Scenario compiled) {
        for (dsim.scenarios.model.Group group : compiled.groups()) {
            Algorithm<?, ?> algorithm = own.get(group.algorithm().name());
            if (algorithm != null && group.program().config() instanceof PackedValues.Packed config) {
                algorithm.verify(
                        new Group(group.name(), group.addresses(), values.read(algorithm.parameters(), config)));
            }
        }
    }

    private static Scenario withChecksOf(Scenario checked, dsim.scenarios.model.Scenario rest) {
        return new Scenario(new dsim.scenarios.model.Scenario(
                rest.name(),
                rest.question(),
                rest.expected(),
                rest.seed(),
                rest.stop(),
                rest.ties(),
                rest.network(),
                rest.groups(),
                rest.faults(),
                rest.chaos(),
                rest.workload(),
                checked.claims(),
                checked.measures(),
                rest.sweep()));
    }
}
