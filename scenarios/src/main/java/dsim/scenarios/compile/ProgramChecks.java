package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.scenarios.model.Check;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Group;
import dsim.scenarios.python.LinePattern;
import dsim.scenarios.python.Prints;
import dsim.scenarios.python.Python;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;
import java.util.stream.Stream;

/** The checks that scenarios have because of their programs: {@code {prints: TEXT}}, and {@code no-exception} by default. */
final class ProgramChecks {

    private static final Parameter<Optional<LinePattern>> PRINTS = Parameter.of(
            "prints", ValueTypes.maybe(PythonFormat.PATTERN), "text or regular expression that a program has printed");
    private static final Parameter<Optional<LinePattern>> NEVER = Parameter.of(
            "never-prints",
            ValueTypes.maybe(PythonFormat.PATTERN),
            "text or regular expression that no program has printed");
    private static final Parameter<Optional<ImmutableList<Address>>> NODE =
            Parameter.of("node", ValueTypes.maybe(TargetType.NODES), "the nodes whose lines count (default: all)");

    static final ValueType<Check<?>> OF_LINES = RecordType.checked(
            "a condition such as {prints: Victory}", Parameters.of(PRINTS, NEVER, NODE), ProgramChecks::ofLines);

    private ProgramChecks() {}

    private static Optional<Check<?>> ofLines(Values values, Tree.Mapping mapping, Scope scope) {
        ImmutableList<Address> nodes = values.get(NODE).orElse(ImmutableList.of());
        if (values.get(PRINTS).isPresent() == values.get(NEVER).isPresent()) {
            return scope.refuse(mapping.place(), "expected either 'prints' or 'never-prints'");
        } else if ((nodes.isEmpty() ? scope.algorithms() : scope.algorithmsOf(nodes))
                .stream().noneMatch(PythonFormat::isPython)) {
            return scope.refuse(mapping.place(), "only Python programs print, and none of these nodes has 'python'");
        }
        LinePattern pattern = values.get(PRINTS).or(() -> values.get(NEVER)).orElseThrow();
        return Optional.of(new Check<>(
                Python.ALGORITHM,
                new Prints(pattern, nodes, values.get(NEVER).isPresent(), Optional.empty()).definition()));
    }

    /** The expectations of a scenario with these groups. */
    static ImmutableList<ExpectationSpec> complete(
            ImmutableList<ExpectationSpec> written, ImmutableList<Group> groups) {
        if (groups.stream().map(Group::algorithm).noneMatch(PythonFormat::isPython)) {
            return written;
        }
        ExpectationSpec byDefault = new ExpectationSpec.Always(new Check<>(Python.ALGORITHM, Python.NO_EXCEPTION));
        return Stream.concat(written.stream(), Stream.of(byDefault).filter(each -> !written.contains(each)))
                .collect(ImmutableList.toImmutableList());
    }
}
