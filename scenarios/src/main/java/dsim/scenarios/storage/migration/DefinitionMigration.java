package dsim.scenarios.storage.migration;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.AlgorithmDefinition;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.model.SeedRange;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.yaml.ResolvedText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Migrates the resolved scenario in a record or recording.
public final class DefinitionMigration {

    /// For each algorithm, how it behaved in format 1, before it had the parameter, where that is not the default.
    private static final ImmutableMap<String, String> IMPLIED =
            ImmutableMap.of("gossip-peer", "reconnect: false", "pricefeed", "any-host: true");

    /// The first revision of Chord in which a removal names its key.
    private static final int CHORD_REMOVES_BY_KEY = 5;

    /// The revision of each election in which any difference between the starts made a node late. Before it, no node
    /// was late.
    private static final ImmutableMap<String, Integer> LATE_AT_ONCE =
            ImmutableMap.of("bully", 2, "chang-roberts", 2, "ring", 3);

    /// The first revision of dsim in which a sweep has 30 seeds by default, and a bare number counts its seeds.
    private static final int COUNTED_SEEDS = 51;

    private final Tree.Mapping definition;
    private boolean isChanged;

    private DefinitionMigration(Tree.Mapping definition) {
        this.definition = definition;
    }

    /// The definition that means now what the stored definition meant. An invalid definition stays as it is.
    public static String of(String stored, long format, Map<String, Integer> revisions, boolean predatesTcpTimeout) {
        return YamlText.mapping(stored)
                .map(tree -> {
                    DefinitionMigration migration = new DefinitionMigration(tree);
                    migration.addEarlierMachines(predatesTcpTimeout);
                    migration.addEarlierBehaviour(format, revisions);
                    if (revisions.getOrDefault("dsim", 0) < COUNTED_SEEDS) {
                        tree.mapping("sweep").ifPresent(migration::keepSingleSeed);
                    }
                    return migration.isChanged ? ResolvedText.of(tree) : stored;
                })
                .orElse(stored);
    }

    /// A definition that names no model of TCP or no edition is older than that choice, and means the first one.
    private void addEarlierMachines(boolean predatesTcpTimeout) {
        List<Tree.Mapping> programs = groups().filter(group ->
                        group.value("python").or(() -> group.value("java")).isPresent())
                .toList();
        programs.forEach(group -> add(group, "edition: 1"));
        definition.mapping("chaos").ifPresent(chaos -> add(chaos, "edition: 1"));
        definition.mapping("network").ifPresent(network -> add(network, "tcp: simple"));
        if (predatesTcpTimeout && programs.isEmpty()) { // with programs, the default is still the same
            definition.mapping("network").ifPresent(network -> add(network, "tcp-timeout: 15s"));
        }
    }

    /// A bare number was one seed, and a sweep without seeds had only the seed of its scenario.
    private void keepSingleSeed(Tree.Mapping sweep) {
        String seed = sweep.text("seeds")
                .filter(text -> !text.matches("|null|~"))
                .or(() -> definition.text("seed"))
                .orElse("1");
        if (!seed.contains("..")) {
            sweep.remove("seeds");
            add(sweep, "seeds: " + (SeedRange.isCount(seed) ? seed + ".." + seed : JsonPrinter.quoted(seed)));
        }
    }

    /// Switches off the corrections that are later than the revisions of a stored run.
    private void addEarlierBehaviour(long format, Map<String, Integer> revisions) {
        if (format == 1) {
            IMPLIED.forEach(this::addParameter);
        }
        AlgorithmRegistry shipped = AlgorithmRegistry.ofClassPath();
        groups().forEach(group -> group.text("run")
                .flatMap(shipped::algorithm)
                .ifPresent(algorithm -> switchOff(group, algorithm, revisions.getOrDefault(algorithm.name(), 0))));
        LATE_AT_ONCE.forEach((election, atOnce) -> {
            int revision = revisions.getOrDefault(election, 0);
            if (revision <= atOnce) {
                addParameter(election, "late-after: " + (revision == atOnce ? "1ns" : "never"));
            }
        });
        if (revisions.getOrDefault("chord", 0) < CHORD_REMOVES_BY_KEY) {
            parameters("chord").forEach(this::shareChordValues);
        }
    }

    /// Sets a group's [switches][dsim.algorithm.Corrects] to false, if their corrections are later than the stored
    /// revision.
    private void switchOff(Tree.Mapping group, AlgorithmDefinition<?, ?, ?> algorithm, int storedRevision) {
        ConfigSchema.of(algorithm.config()).switches().forEach((key, revision) -> {
            if (storedRevision < revision) {
                add(group, "params: {}");
                group.mapping("params").ifPresent(params -> add(params, key + ": false"));
            }
        });
    }

    /// Up to release 0.9.0, keys with the same identifier shared one value in a ring with a given number of bits.
    private void shareChordValues(Tree.Mapping params) {
        if (params.text("bits").orElse("").matches("[0-9]+")
                && params.text("bug").orElse("none").equals("none")) {
            params.remove("bug");
            add(params, "bug: shared-value");
        }
    }

    private void addParameter(String algorithm, String entry) {
        parameters(algorithm).forEach(params -> add(params, entry));
    }

    /// Adds an entry, such as `reconnect: false`, unless the mapping has its key.
    private void add(Tree.Mapping mapping, String entry) {
        YamlText.mapping(entry)
                .orElseThrow()
                .entries()
                .forEach((key, value) -> isChanged |= mapping.entries().putIfAbsent(key, value) == null);
    }

    private Stream<Tree.Mapping> groups() {
        return definition.mappingsIn("nodes").values().stream();
    }

    private Stream<Tree.Mapping> parameters(String algorithm) {
        return groups().filter(group -> group.text("run").equals(Optional.of(algorithm)))
                .flatMap(group -> group.mapping("params").stream());
    }

    /// Whether a stored definition has a section, but is older than one of the section's keys.
    public static boolean lacks(String stored, String section, String key) {
        return YamlText.mapping(stored).stream()
                .flatMap(tree -> tree.mapping(section).stream())
                .anyMatch(mapping -> mapping.value(key).isEmpty());
    }
}
