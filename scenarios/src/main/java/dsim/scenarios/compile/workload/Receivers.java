package dsim.scenarios.compile.workload;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.scenarios.compile.value.TargetType;
import dsim.scenarios.model.Group;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Tree;
import java.util.Optional;

/// The `node:` of a request: nodes by name, `{pick: 2, of: n}` or `{one-of: [n1, n2]}`.
///
/// @param count how many of the nodes are drawn
record Receivers(int count, ImmutableList<Address> nodes) {
    private static final Parameter<Integer> PICK =
            Parameter.of("pick", ValueTypes.count(1, Group.MOST), "number of nodes, drawn from the seed");
    private static final Parameter<ImmutableList<Address>> OF =
            Parameter.of("of", TargetType.NODES, "the nodes to draw from");
    private static final Parameter<ImmutableList<Address>> ONE_OF =
            Parameter.of("one-of", TargetType.NODES, "the nodes to draw one from");
    private static final RecordType<Receivers> SOME =
            RecordType.checked("{pick: 1, of: n}", Parameters.of(PICK, OF), Receivers::some);
    private static final RecordType<Receivers> ONE =
            RecordType.of("{one-of: [n1, n2]}", Parameters.of(ONE_OF), values -> new Receivers(1, values.get(ONE_OF)));

    static final ValueType<Receivers> TYPE = new ValueType<>(TargetType.NODES.name()) {
        @Override
        public Optional<Receivers> read(Tree tree, Scope scope) {
            if (tree instanceof Tree.Mapping mapping) {
                return (mapping.value(ONE_OF.name()).isPresent() ? ONE : SOME).read(tree, scope);
            }
            return TargetType.NODES.read(tree, scope).map(all -> new Receivers(all.size(), all));
        }

        @Override
        public ImmutableMap<String, Object> schema() {
            return Json.anyOf(ImmutableList.of(TargetType.NODES.schema(), SOME.schema(), ONE.schema()));
        }
    };

    private static Optional<Receivers> some(Values values, Tree.Mapping mapping, Scope scope) {
        int size = values.get(OF).size();
        return values.get(PICK) > size
                ? scope.refuse(
                        mapping.valuePlace(PICK.name()), "cannot pick more than " + Numbers.counted(size, "node"))
                : Optional.of(new Receivers(values.get(PICK), values.get(OF)));
    }
}
