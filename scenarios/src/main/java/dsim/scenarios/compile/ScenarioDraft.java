package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.fault.FaultSchedule;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.ResolvedText;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import dsim.scenarios.yaml.YamlText;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A scenario as written, without defaults, for editing by programs. Immutable: an edit returns a new draft.
public final class ScenarioDraft {

    private final Tree.Mapping tree;
    private final ImmutableList<String> keys;
    private final Function<Tree.Mapping, Optional<Scenario>> compiler;

    /// Creates a draft.
    ///
    /// @param tree the content; must not be modified afterwards
    /// @param keys the keys of a scenario, in their usual order
    /// @param compiler compiles a tree; may modify it
    ScenarioDraft(Tree.Mapping tree, ImmutableList<String> keys, Function<Tree.Mapping, Optional<Scenario>> compiler) {
        this.tree = tree;
        this.keys = keys;
        this.compiler = compiler;
    }

    /// The scenario; empty if an edit has made it invalid.
    public Optional<Scenario> compile() {
        return compiler.apply(tree.copy());
    }

    /// A copy of the value at a path such as `nodes.p.count`.
    public Optional<Tree> get(String... path) {
        Optional<Tree> part = Optional.of(tree);
        for (String key : path) {
            part = part.filter(Tree.Mapping.class::isInstance).flatMap(mapping -> ((Tree.Mapping) mapping).value(key));
        }
        return part.map(Tree::copy);
    }

    /// The entries of a list such as `faults`; empty if the list is absent.
    public ImmutableList<Tree> list(String key) {
        return get(key).filter(Tree.Listing.class::isInstance)
                .map(list -> ImmutableList.copyOf(((Tree.Listing) list).items()))
                .orElse(ImmutableList.of());
    }

    /// Replaces the entries of a list. Removes the list if there are none.
    public ScenarioDraft withList(String key, List<Tree> items) {
        Tree.Mapping edited = tree.copy();
        if (items.isEmpty()) {
            edited.remove(key);
        } else {
            edited.put(key, edited.keyPlace(key), Tree.Listing.of(edited.valuePlace(key), items));
        }
        return new ScenarioDraft(edited, keys, compiler);
    }

    /// Lists the random faults of a scenario after its planned faults. As under `chaos`, each of them may be idle.
    ///
    /// @param scenario as this draft describes it, or with its random faults listed already
    public ScenarioDraft withDrawnFaults(Scenario scenario) {
        if (get("chaos").isEmpty()) {
            return this;
        }
        ImmutableList<Tree> planned = list("faults");
        ImmutableList<FaultSchedule.Entry> all =
                scenario.withDrawnFaults().faults().entries();
        Stream<Tree> drawn = all.stream().skip(planned.size()).map(fault -> entry(fault, true));
        ScenarioDraft listed = with("chaos", "")
                .withList("faults", Stream.concat(planned.stream(), drawn).toList());
        boolean areAllCalm =
                scenario.withDrawnFaults().claims().stream().noneMatch(ExpectationSpec::hasDeadlineBeforeCalm);
        return areAllCalm ? listed.withDeadlinesFromCalm() : listed;
    }

    /// Lets the deadline of each `eventually` start when all faults are over.
    public ScenarioDraft withDeadlinesFromCalm() {
        return withList(
                "expect", list("expect").stream().map(ScenarioDraft::whenCalm).toList());
    }

    /// Lists the requests that the seed of a scenario draws, in place of their patterns.
    ///
    /// @param scenario as this draft describes it
    public ScenarioDraft withDrawnRequests(Scenario scenario) {
        ImmutableList<Tree> entries = list("workload");
        Stream<Tree> written = IntStream.range(0, entries.size())
                .filter(i -> !scenario.workload().get(i).isPattern())
                .mapToObj(entries::get);
        return withList(
                "workload",
                Stream.concat(written, scenario.drawRequests().stream().map(drawn -> value(drawn.yaml())))
                        .toList());
    }

    /// Removes what held only for the scenario from which a user has edited this draft: its question, its expectation,
    /// and its checks with `as-written`. What the user has rewritten stays. Another seed is no change.
    public ScenarioDraft withoutOutdatedParts(ScenarioDraft original) {
        ImmutableMap<String, String> changed = keys.stream()
                .filter(key -> !key.equals(ScenarioFormat.SEED))
                .filter(key ->
                        !get(key).map(FlowText::of).equals(original.get(key).map(FlowText::of)))
                .collect(ImmutableMap.toImmutableMap(key -> key, _ -> ""));
        Tree.Mapping edited = tree.copy();
        RemovedChecks.removeFrom(edited, original.tree);
        ScenarioDraft draft = new ScenarioDraft(edited, keys, compiler);
        return new Changes(changed).withoutOutdatedProse(draft.withList("expect", draft.list("expect")));
    }

    /// Removes the sentences of the checks.
    public ScenarioDraft withoutSentences() {
        ImmutableList<Tree> checks = list("expect");
        checks.forEach(check -> ((Tree.Mapping) check).remove("says"));
        return withList("expect", checks);
    }

    private static Tree whenCalm(Tree expectation) {
        if (expectation instanceof Tree.Mapping mapping
                && mapping.value("eventually").isPresent()) {
            String after = mapping.text("after").orElse("start");
            boolean isOfLines = mapping.value("eventually").get() instanceof Tree.Mapping;
            if (isOfLines && !after.equals("calm")) {
                mapping.put("since", mapping.place(), value(after));
            }
            mapping.put("after", mapping.place(), value("calm"));
        }
        return expectation;
    }

    /// Replaces a value.
    ///
    /// @param path a path such as `nodes.p.count`
    /// @param yaml the value in one line; empty: the path is removed
    public ScenarioDraft with(String path, String yaml) {
        Tree.Mapping edited = tree.copy();
        TreePath.parse(path, SourceRange.beginningOf(Source.commandLine(path)))
                .orElseThrow(() -> new IllegalArgumentException("no path: " + path))
                .put(edited, yaml.isEmpty() ? Optional.empty() : Optional.of(value(yaml)), new Diagnostics());
        return new ScenarioDraft(edited, keys, compiler);
    }

    /// Replaces the paths of programs and checkers, so that the scenario can be saved in another directory.
    public ScenarioDraft withPaths(UnaryOperator<String> replacement) {
        return edited(copy -> ProgramPaths.map(copy, replacement));
    }

    /// This draft with a further step of compiling. Its text stays as it is, and edited drafts take the step too.
    public ScenarioDraft thenCompiledBy(UnaryOperator<Scenario> step) {
        return new ScenarioDraft(tree, keys, compiler.andThen(scenario -> scenario.map(step)));
    }

    /// The values of `--set` that turn another draft into this one.
    public ImmutableList<String> settingsFrom(ScenarioDraft other) {
        return TreeDifference.settings(other.tree, tree);
    }

    /// Edits a copy of the whole scenario.
    public ScenarioDraft edited(UnaryOperator<Tree.Mapping> edit) {
        return new ScenarioDraft(edit.apply(tree.copy()), keys, compiler);
    }

    /// Parses a value that is written in one line.
    public static Tree value(String yaml) {
        return YamlText.read(Source.commandLine(yaml), new Diagnostics())
                .orElseThrow(() -> new IllegalArgumentException("not valid YAML: " + yaml));
    }

    /// A fault as an entry of `faults:`.
    ///
    /// @param mayBeIdle whether a run is valid if the fault has no effect
    public static Tree entry(FaultSchedule.Entry fault, boolean mayBeIdle) {
        String lasting = fault.lasting()
                .map(duration -> "for: " + ValueTypes.text(duration) + ", ")
                .orElse("");
        boolean isOfMessage = fault.fault().singleMessage().isPresent();
        String at = isOfMessage ? "" : "at: " + ValueTypes.text(fault.at()) + ", ";
        String wait =
                fault.waitForSend().isZero() ? "" : "wait-for-send: " + ValueTypes.text(fault.waitForSend()) + ", ";
        return value("{" + at + wait + lasting + fault.text().replaceFirst(" ", ": ")
                + (fault.isRandom() ? ", random: true" : "") + (mayBeIdle ? ", may-be-idle: true}" : "}"));
    }

    /// The scenario as compact YAML. It has no hashes of Java files, so a saved text runs the files as they are then.
    public String text() {
        return text(NodeGroups.unpinned(tree.copy()));
    }

    /// Like [#text()], with the hashes. Within this command, it gives the same run even if a Java file has changed.
    public String pinnedText() {
        return text(tree.copy());
    }

    private String text(Tree.Mapping sorted) {
        sorted.sort(keys);
        return ResolvedText.compact(sorted);
    }
}
