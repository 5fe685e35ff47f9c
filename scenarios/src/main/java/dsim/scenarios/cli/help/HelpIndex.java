package dsim.scenarios.cli.help;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.ActionDefinition;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.RoleDefinition;
import dsim.fault.FaultKind;
import dsim.scenarios.compile.nodes.ProgramFormat;
import dsim.scenarios.compile.value.OldWords;
import dsim.scenarios.model.RunMetrics;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Language;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.program.watch.Prints;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The names that scenarios can use, with descriptions and examples.
public final class HelpIndex {

    /// The category of a name.
    public enum Sort {
        ALGORITHM,
        FAULT,
        CHECK,
        METRIC,
        PARAMETER,
        ROLE,
        ACTION
    }

    /// A name with its description.
    ///
    /// @param algorithms the algorithms that define the name; empty if it is available for all
    /// @param doc the description in one line
    /// @param example a line of a scenario that uses the name
    public record Word(Sort sort, String name, ImmutableList<String> algorithms, String doc, String example) {}

    private final List<Word> words = new ArrayList<>();

    public HelpIndex(AlgorithmRegistry registry) {

        for (AlgorithmDefinition<?, ?, ?> algorithm : registry.algorithms()) {
            add(Sort.ALGORITHM, algorithm.name(), algorithm.summary(), algorithm.example());
        }
        for (FaultKind fault : FaultKind.values()) {
            add(Sort.FAULT, fault.toString(), fault.doc(), "faults: [" + fault.example() + "]");
        }
        RunMetrics.ALL.forEach(metric -> add(metric, ImmutableList.of()));
        for (AlgorithmDefinition<?, ?, ?> algorithm : registry.algorithms()) {
            addOwn(algorithm, ImmutableList.of(algorithm.name()));
        }
    }

    /// Adds the names of groups with `python:` or `java:`, which are no algorithms for `run:`.
    HelpIndex withPrograms() {
        AlgorithmDefinition<?, ?, ?> python = ProgramAlgorithm.ALGORITHM;
        ImmutableList<String> of = ImmutableList.of(Language.PYTHON.key(), Language.JAVA.key());
        add(Sort.ALGORITHM, python.name(), python.summary(), python.example());
        add(
                Sort.ALGORITHM,
                Language.JAVA.key(),
                "your own Java program, unchanged; 'dsim new java NAME' creates an example",
                "nodes: {p: {java: \"Peer.java {6000+n}\", count: 4}}");
        words.add(
                new Word(Sort.CHECK, "prints", of, Prints.DOC, "expect: [{eventually: {prints: Victory, node: p4}}]"));
        words.add(new Word(Sort.CHECK, "checker", of, Checker.DOC, "expect: [{finally: {checker: check.py}}]"));
        python.checks().forEach(check -> add(check, of));
        for (Parameter<?> key : ProgramFormat.KEYS.all()) {
            key.byDefault()
                    .ifPresent(value -> words.add(new Word(
                            Sort.PARAMETER,
                            key.name(),
                            of,
                            key.doc(),
                            "nodes: {p: {python: peer.py, " + key.name() + ": " + value + "}}")));
        }
        return this;
    }

    private void addOwn(AlgorithmDefinition<?, ?, ?> algorithm, ImmutableList<String> of) {
        algorithm.checks().forEach(check -> add(check, of));
        algorithm.metrics().forEach(metric -> add(metric, of));
        ConfigSchema<?> schema = ConfigSchema.of(algorithm.config());
        for (Parameter<?> field : OldWords.currentParameters(algorithm)) {
            String value = field.byDefault().orElseGet(field.type()::example);
            String limits = schema.limits(field);
            String doc = field.doc() + ": " + field.type().name() + (limits.isEmpty() ? "" : ", " + limits)
                    + field.byDefault().map(each -> "; default " + each).orElse("");
            words.add(new Word(Sort.PARAMETER, field.name(), of, doc, "params: {" + field.name() + ": " + value + "}"));
        }
        for (RoleDefinition role : algorithm.roles()) {
            words.add(
                    new Word(Sort.ROLE, role.name(), of, role.doc(), "faults: [{at: 5s, crash: " + role.name() + "}]"));
        }
        for (ActionDefinition<?, ?> action : algorithm.actions()) {
            words.add(new Word(
                    Sort.ACTION,
                    action.name(),
                    of,
                    action.doc(),
                    "workload: [{at: 1s, do: " + action.name() + ", node: p1"
                            + ConfigSchema.of(action.arguments()).parameters().stream()
                                    .map(field -> ", " + field.name() + ": ...")
                                    .collect(Collectors.joining())
                            + "}]"));
        }
    }

    private void add(Sort sort, String name, String doc, String example) {
        words.add(new Word(sort, name, ImmutableList.of(), doc, example));
    }

    private void add(CheckDefinition<?> check, ImmutableList<String> of) {
        String kind = check.has(CheckDefinition.Trait.INVARIANT) ? "always" : "finally";
        words.add(
                new Word(Sort.CHECK, check.name(), of, check.doc(), "expect: [{" + kind + ": " + check.name() + "}]"));
    }

    private void add(MetricDefinition measure, ImmutableList<String> of) {
        String bound = switch (measure.unit()) {
            case COUNT -> "100";
            case NANOSECONDS, MILLISECONDS, SECONDS -> "5s";
            case RATIO -> "5%";
            case BYTES -> "64KiB";
        };
        words.add(new Word(
                Sort.METRIC,
                measure.name(),
                of,
                measure.doc(),
                "expect: [{at: end, metric: " + measure.name() + ", max: " + bound + "}]"));
    }

    /// The names of a category. Equal definitions of several algorithms are merged.
    public ImmutableList<Word> words(Sort sort) {
        Map<Word, List<String>> merged = new LinkedHashMap<>();
        for (Word word : words) {
            if (word.sort() == sort) {
                Word everybodys = new Word(word.sort(), word.name(), ImmutableList.of(), word.doc(), word.example());
                merged.computeIfAbsent(everybodys, _ -> new ArrayList<>()).addAll(word.algorithms());
            }
        }
        ImmutableList.Builder<Word> all = ImmutableList.builder();
        merged.forEach((word, of) ->
                all.add(new Word(sort, word.name(), ImmutableList.copyOf(of), word.doc(), word.example())));
        return all.build();
    }

    /// The names of a category that an algorithm defines.
    ImmutableList<Word> words(Sort sort, String algorithm) {
        return words.stream()
                .filter(word -> word.sort() == sort && word.algorithms().contains(algorithm))
                .collect(ImmutableList.toImmutableList());
    }
}
