package dsim.scenarios.compile.expect;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.check.Trigger;
import dsim.scenarios.compile.nodes.ProgramFormat;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.compile.nodes.WatchFormat;
import dsim.scenarios.compile.value.NamedFiles;
import dsim.scenarios.compile.value.OpenType;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.CheckKind;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.LinePattern;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.program.watch.Prints;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.Tree;
import java.io.IOException;
import java.util.Optional;
import java.util.stream.Stream;

/// The checks that scenarios have because of their programs: `{prints: TEXT}`, `{checker: FILE}`, and `no-exception` by
/// default.
public final class ProgramChecks {

    private static final Parameter<Optional<LinePattern>> PRINTS = Parameter.of(
            "prints", ValueTypes.maybe(WatchFormat.PATTERN), "text or regular expression that a program has printed");
    private static final Parameter<Optional<LinePattern>> NEVER = Parameter.of(
            "never-prints",
            ValueTypes.maybe(WatchFormat.PATTERN),
            "text or regular expression that no program has printed, as in expect: [{always: {never-prints: ERROR}}]");
    private static final Parameter<Optional<ImmutableList<Address>>> NODE =
            Parameter.of("node", ValueTypes.maybe(TargetType.NODES), "the nodes whose lines count (default: all)");

    private static final Parameter<Optional<ImmutableList<Address>>> EACH =
            Parameter.of("each", ValueTypes.maybe(TargetType.NODES), "the nodes that all have to print the line");
    private static final Parameter<Optional<Integer>> TIMES = Parameter.of(
            "times",
            ValueTypes.maybe(ValueTypes.count(1, Integer.MAX_VALUE)),
            "how many lines have to match at least (default: 1)");
    private static final Parameter<Optional<String>> CHECKER =
            Parameter.of(ProgramPaths.CHECKER, ValueTypes.maybe(ValueTypes.TEXT), Checker.DOC);
    private static final Parameter<Optional<Tree>> CELLS = Parameter.of(
            ProgramPaths.CELLS,
            ValueTypes.maybe(new OpenType("object")),
            "named strings that the checker finds in run.cells; 'grade' adds the student's cells of the class list");

    static final ValueType<Check<?>> OF_LINES = RecordType.checked(
            "a condition such as {prints: Victory}",
            Parameters.of(PRINTS, NEVER, NODE, EACH, TIMES, CHECKER, CELLS),
            ProgramChecks::check);

    private ProgramChecks() {}

    private static Optional<Check<?>> check(Values values, Tree.Mapping mapping, Scope scope) {
        ImmutableList<Address> nodes =
                values.get(NODE).or(() -> values.get(EACH)).orElse(ImmutableList.of());
        if (Stream.of(values.get(PRINTS), values.get(NEVER), values.get(CHECKER))
                        .filter(Optional::isPresent)
                        .count()
                != 1) {
            return scope.refuse(mapping.place(), "expected one of 'prints', 'never-prints' and 'checker'");
        } else if ((nodes.isEmpty() ? scope.algorithms() : scope.algorithmsOf(nodes))
                .stream().noneMatch(ProgramFormat::isProgram)) {
            return scope.refuse(mapping.place(), "only programs print, and none of these nodes has 'python' or 'java'");
        } else if (values.get(CELLS).isPresent() && values.get(CHECKER).isEmpty()) {
            return scope.refuse(mapping.keyPlace(CELLS.name()), "'cells' belongs to 'checker'");
        }
        return values.get(CHECKER).isPresent()
                ? checker(values, mapping, scope)
                : prints(values, nodes, mapping, scope);
    }

    private static Optional<Check<?>> prints(
            Values values, ImmutableList<Address> nodes, Tree.Mapping mapping, Scope scope) {
        boolean isForbidden = values.get(NEVER).isPresent();
        boolean isOfEach = values.get(EACH).isPresent();
        if (isForbidden && (isOfEach || values.get(TIMES).isPresent())) {
            return scope.refuse(mapping.place(), "'each' and 'times' belong to 'prints'; 'node' limits 'never-prints'");
        } else if (isOfEach && values.get(NODE).isPresent()) {
            return scope.refuse(mapping.place(), "expected either 'node' (one of them prints) or 'each' (all of them)");
        } else if (isOfEach && !scope.algorithmsOf(nodes).stream().allMatch(ProgramFormat::isProgram)) {
            return scope.refuse(
                    mapping.valuePlace(EACH.name()), "only programs print, and some of these nodes are actors");
        }
        Parameter<Optional<LinePattern>> key = isForbidden ? NEVER : PRINTS;
        LinePattern pattern = values.get(key).orElseThrow();
        WatchFormat.warnIfLiteral(pattern, mapping.valuePlace(key.name()), scope);
        Prints.Who printers = isOfEach ? Prints.Who.EACH : Prints.Who.ANY;
        Prints.Who who = isForbidden ? Prints.Who.NONE : printers;
        return Optional.of(new Check<>(
                ProgramAlgorithm.ALGORITHM,
                new Prints(pattern, who, nodes, values.get(TIMES).orElse(1), Trigger.CALM).definition()));
    }

    private static Optional<Check<?>> checker(Values values, Tree.Mapping mapping, Scope scope) {
        if (Stream.of(NODE, EACH, TIMES)
                .anyMatch(key -> mapping.value(key.name()).isPresent())) {
            return scope.refuse(
                    mapping.place(), "'checker' has no other key than 'cells': it sees the lines of all nodes");
        }
        Tree given = values.get(CELLS).orElseGet(() -> new Tree.Mapping(mapping.place()));
        if (!(given instanceof Tree.Mapping cells)
                || !cells.entries().keySet().stream()
                        .allMatch(name -> cells.text(name).isPresent())) {
            return scope.refuse(given.place(), "expected texts by name, such as {height: 170}");
        }
        ImmutableMap<String, String> texts =
                Maps.toMap(cells.entries().keySet(), name -> cells.text(name).orElseThrow());
        String path = ProgramPaths.rebase(mapping, CHECKER.name());
        try {
            scope.files().read(path);
        } catch (IOException _) {
            return scope.refuse(mapping.valuePlace(CHECKER.name()), "cannot read the checker '" + path + "'");
        }
        String file = path.substring(path.lastIndexOf('/') + 1);
        return scope.files()
                .locate(NamedFiles.beside(path, "."))
                .map(folder -> new Check<>(
                        ProgramAlgorithm.ALGORITHM, new Checker<ProgramSettings>(folder, file, texts).definition()));
    }

    /// Returns a check that counts only the lines after an event; empty if the check is not about lines.
    static Optional<Check<?>> since(Trigger event, Check<?> check) {
        return CheckKind.of(check).forLinesSince(event).map(since -> new Check<>(ProgramAlgorithm.ALGORITHM, since));
    }

    /// The expectations of a scenario with these groups.
    public static ImmutableList<ExpectationSpec> complete(
            ImmutableList<ExpectationSpec> written, ImmutableList<Group> groups) {
        if (groups.stream().map(Group::algorithm).noneMatch(ProgramFormat::isProgram)) {
            return written;
        }
        ExpectationSpec byDefault =
                new ExpectationSpec.Always(new Check<>(ProgramAlgorithm.ALGORITHM, ProgramAlgorithm.NO_EXCEPTION), "");
        return Stream.concat(written.stream(), Stream.of(byDefault).filter(each -> !written.contains(each)))
                .collect(ImmutableList.toImmutableList());
    }
}
