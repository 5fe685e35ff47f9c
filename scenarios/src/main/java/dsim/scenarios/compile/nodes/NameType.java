package dsim.scenarios.compile.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.scenarios.compile.value.OldWords;
import dsim.scenarios.program.check.DeathChecks;
import dsim.scenarios.program.check.LabRules;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Suggestions;
import dsim.scenarios.yaml.Tree;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// The type of names that algorithms declare, such as the names of checks and metrics.
public final class NameType<E> extends ValueType<E> {

    private final String noun;
    private final AlgorithmRegistry registry;
    private final ImmutableList<E> always;
    private final Function<E, String> nameOf;
    private final Function<AlgorithmDefinition<?, ?, ?>, ImmutableList<E>> declared;

    /// Creates a type.
    ///
    /// @param always the elements that are available for all algorithms
    public NameType(
            String noun,
            AlgorithmRegistry registry,
            ImmutableList<E> always,
            Function<E, String> nameOf,
            Function<AlgorithmDefinition<?, ?, ?>, ImmutableList<E>> declared) {
        super("the name of a " + noun);
        this.noun = noun;
        this.registry = registry;
        this.always = always;
        this.nameOf = nameOf;
        this.declared = declared;
    }

    @Override
    public Optional<E> read(Tree tree, Scope scope) {
        return tree instanceof Tree.Leaf leaf && !leaf.isNothing() ? find(leaf, scope) : refuse(tree, scope);
    }

    private Optional<E> find(Tree.Leaf leaf, Scope scope) {
        return lookUp(leaf.text(), scope)
                .or(() -> scope.refuse(
                        leaf.place(), "unknown " + noun + " '" + leaf.text() + "'. " + hint(leaf.text(), scope)));
    }

    /// The element with a name. Reports no problem if there is none.
    public Optional<E> lookUp(String name, Scope scope) {
        return Scope.find(known(name, scope), nameOf, name)
                .or(() -> Scope.find(named(OldWords.sharingNames(scope.algorithms(), registry)), nameOf, name));
    }

    /// The elements of the scenario's algorithms, or of all algorithms if a group's algorithm is unknown.
    private ImmutableList<E> known(String name, Scope scope) {
        return named(scope.areAlgorithmsKnown() ? byPrecedence(scope, name) : all());
    }

    /// The checks of programs also cover the actors that elect with them, so programs usually come first. Their checks
    /// of dead peers cover no actors. A name that programs share with a lab means their check exactly if they have its
    /// rule.
    private static List<AlgorithmDefinition<?, ?, ?>> byPrecedence(Scope scope, String name) {
        Optional<Boolean> hasRule = LabRules.factOf(name).map(scope::isWatched);
        return scope.algorithms().stream()
                .filter(algorithm -> hasRule.isEmpty() || hasRule.get() == ProgramFormat.isProgram(algorithm))
                .sorted(Comparator.<AlgorithmDefinition<?, ?, ?>, Boolean>comparing(
                                algorithm -> givesWay(algorithm, name))
                        .thenComparing(
                                algorithm -> ProgramFormat.isProgram(algorithm) == DeathChecks.NAMES.contains(name)))
                .toList();
    }

    /// Whether this check gives way to another algorithm's check of the same name.
    static boolean givesWay(AlgorithmDefinition<?, ?, ?> algorithm, String name) {
        return algorithm.checks().stream()
                .anyMatch(check -> check.name().equals(name) && check.has(CheckDefinition.Trait.GIVES_WAY));
    }

    private ImmutableList<AlgorithmDefinition<?, ?, ?>> all() {
        return ImmutableList.copyOf(
                Iterables.concat(registry.algorithms(), ImmutableList.of(ProgramAlgorithm.ALGORITHM)));
    }

    private ImmutableList<E> named(Collection<AlgorithmDefinition<?, ?, ?>> algorithms) {
        return Stream.concat(
                        algorithms.stream().flatMap(algorithm -> declared.apply(algorithm).stream()), always.stream())
                .collect(ImmutableList.toImmutableList());
    }

    private String hint(String name, Scope scope) {
        return all().stream()
                .filter(algorithm ->
                        Scope.find(declared.apply(algorithm), nameOf, name).isPresent())
                .findFirst()
                .map(algorithm -> foreignOwner(algorithm, name, scope))
                .orElseGet(() -> Suggestions.hint(
                        name, known(name, scope).stream().map(nameOf).distinct().toList()));
    }

    private static String foreignOwner(AlgorithmDefinition<?, ?, ?> algorithm, String name, Scope scope) {
        if (ProgramFormat.isProgram(algorithm)) {
            return "It belongs to programs, and no group has 'python' or 'java'.";
        }
        Optional<String> advice =
                ProgramFormat.hasPrograms(scope) ? LabRules.advice(algorithm.name(), name) : Optional.empty();
        return "It belongs to " + algorithm.name() + ", which is not part of this scenario."
                + advice.map(text -> " " + text).orElse("");
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return Json.object("enum", names());
    }

    /// The names that any algorithm declares.
    public List<String> names() {
        return named(all()).stream().map(nameOf).distinct().toList();
    }
}
