package dsim.scenarios.compile.value;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.fault.Target;
import dsim.reports.table.Cells;
import dsim.scenarios.model.Group;
import dsim.scenarios.schema.ListType;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.schema.Values;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;

/// The type of references to nodes: `p3`, `p`, `[p1, p2]`, `all`, `{last: p}`; and references that are resolved during
/// the run: `leader`, `last-crashed`, `trigger`, `{share: 5%, of: peer}`, `{pick: 2, of: peer}`.
public final class TargetType extends ValueType<Target> {

    public static final String LAST_CRASHED = "last-crashed";
    private static final String TRIGGER = "trigger";

    /// References that may be resolved during the run.
    public static final ValueType<Target> TARGET = new TargetType("a node, a group or a role");

    /// References that are resolved before the run.
    public static final ValueType<ImmutableList<Address>> NODES = new NodesType();

    private static final Parameter<Optional<Double>> SHARE =
            Parameter.of("share", ValueTypes.maybe(ValueTypes.RATIO), "share of the nodes, drawn from the seed");
    private static final Parameter<Optional<Integer>> PICK = Parameter.of(
            "pick", ValueTypes.maybe(ValueTypes.count(1, Group.MOST)), "number of nodes, drawn from the seed");
    private static final Parameter<Target> OF = Parameter.of("of", TARGET, "the nodes to draw from");

    private static final RecordType<Target> SOME = RecordType.checked(
            "{share: 5%, of: p} or {pick: 2, of: p}", Parameters.of(SHARE, PICK, OF), TargetType::some);

    private static final Parameter<ImmutableList<Address>> LAST =
            Parameter.of("last", NODES, "the group whose last node is meant");
    private static final RecordType<Target> LAST_OF =
            RecordType.checked("{last: p}", Parameters.of(LAST), (values, _, scope) -> {
                if (values.get(LAST).isEmpty()) {
                    return Optional.empty(); // the group's invalid count has been reported
                }
                Address last = values.get(LAST).getLast();
                scope.targetAsLast(last);
                return Optional.of(new Target.Nodes(ImmutableList.of(last)));
            });

    private TargetType(String name) {
        super(name);
    }

    /// Wraps the type of a mapping, so that its targets may be `trigger` if the mapping has the given key.
    public static <T> ValueType<T> withTrigger(String key, ValueType<T> type) {
        return new ValueType<>(type.name()) {
            @Override
            public Optional<T> read(Tree tree, Scope scope) {
                scope.setHasTrigger(tree instanceof Tree.Mapping mapping
                        && mapping.value(key).isPresent());
                Optional<T> value = type.read(tree, scope);
                scope.setHasTrigger(false);
                return value;
            }

            @Override
            public ImmutableMap<String, Object> schema() {
                return type.schema();
            }
        };
    }

    private static boolean isLast(Tree tree) {
        return tree instanceof Tree.Mapping mapping
                && mapping.value(LAST.name()).isPresent();
    }

    /// A target as the events of its fault name it. `{last: p}` is only another way to write the name of a node.
    public static String text(Tree written, Target target) {
        return isLast(written) && target instanceof Target.Nodes nodes
                ? nodes.addresses().getFirst().host()
                : FlowText.of(written);
    }

    /// Whether a name stands for no node, group or role.
    public static boolean isUnknown(String name, Scope scope) {
        return !Cells.isDigits(name)
                && scope.nodes(name).isEmpty()
                && !scope.roles().contains(name)
                && !name.equals(LAST_CRASHED)
                && !name.equals(TRIGGER);
    }

    /// The nodes or the role with a name.
    private static Optional<Target> named(Tree.Leaf leaf, Scope scope) {
        String name = leaf.text();
        Optional<ImmutableList<Address>> nodes = scope.nodes(name);
        if (nodes.isPresent()) {
            return nodes.map(Target.Nodes::new);
        } else if (name.equals(LAST_CRASHED)) {
            return Optional.of(new Target.LastCrashed());
        } else if (scope.roles().contains(name)) {
            return Optional.of(new Target.Holders(name));
        } else if (name.equals(TRIGGER)) {
            return scope.hasTrigger()
                    ? Optional.of(new Target.Trigger())
                    : scope.refuse(
                            leaf.place(), "only a fault with 'when' has a trigger: add a condition, or name a node");
        }
        ImmutableSet<String> words = ImmutableSet.<String>builder()
                .addAll(scope.roles())
                .add(LAST_CRASHED)
                .addAll(scope.hasTrigger() ? List.of(TRIGGER) : List.of())
                .build();
        return scope.unknown(name, words).flatMap(sentence -> scope.refuse(leaf.place(), sentence));
    }

    @Override
    public Optional<Target> read(Tree tree, Scope scope) {
        return switch (tree) {
            case Tree.Mapping _ -> (isLast(tree) ? LAST_OF : SOME).read(tree, scope);
            case Tree.Listing listing -> entries(this, listing, scope).map(TargetType::united);
            case Tree.Leaf leaf -> leaf.isNothing() ? refuse(tree, scope) : named(leaf, scope);
        };
    }

    private static <T> Optional<ImmutableList<T>> entries(ValueType<T> type, Tree.Listing listing, Scope scope) {
        return listing.items().isEmpty()
                ? scope.refuse(listing.place(), "the list is empty: name at least one node")
                : new ListType<>(type).read(listing, scope);
    }

    /// Combines targets. The result is resolved before the run if all parts are.
    private static Target united(ImmutableList<Target> parts) {
        return parts.stream().allMatch(Target.Nodes.class::isInstance)
                ? new Target.Nodes(parts.stream()
                        .flatMap(part -> ((Target.Nodes) part).addresses().stream())
                        .distinct()
                        .collect(ImmutableList.toImmutableList()))
                : new Target.Union(parts);
    }

    private static Optional<Target> some(Values values, Tree.Mapping mapping, Scope scope) {
        Optional<Double> share = values.get(SHARE);
        Optional<Integer> pick = values.get(PICK);
        Target of = values.get(OF);
        if (share.isPresent() == pick.isPresent()) {
            return scope.refuse(mapping.place(), "expected either 'share' or 'pick'");
        } else if (share.isPresent()) {
            return Optional.of(new Target.Share(share.get(), of));
        } else if (of instanceof Target.Nodes nodes && nodes.addresses().size() < pick.get()) {
            return scope.refuse(
                    mapping.valuePlace(PICK.name()),
                    "cannot pick more than " + Numbers.counted(nodes.addresses().size(), "node"));
        }
        return Optional.of(new Target.Pick(pick.get(), of));
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return Json.object("$ref", "#/$defs/target");
    }

    /// The definition of `$defs/target` in the JSON Schema.
    public static ImmutableMap<String, Object> definition() {
        return Json.anyOf(ImmutableList.of(
                Json.object("type", "string"),
                Json.object("type", "array", "items", TARGET.schema()),
                SOME.schema(),
                LAST_OF.schema()));
    }

    /// The type of references that are resolved before the run.
    private static final class NodesType extends ValueType<ImmutableList<Address>> {

        NodesType() {
            super("a node or a group");
        }

        @Override
        public Optional<ImmutableList<Address>> read(Tree tree, Scope scope) {
            if (tree instanceof Tree.Listing listing) {
                return entries(this, listing, scope)
                        .map(all -> all.stream()
                                .flatMap(ImmutableList::stream)
                                .distinct()
                                .collect(ImmutableList.toImmutableList()));
            }
            return tree instanceof Tree.Leaf leaf && !leaf.isNothing() ? resolve(leaf, scope) : refuse(tree, scope);
        }

        private static Optional<ImmutableList<Address>> resolve(Tree.Leaf leaf, Scope scope) {
            String name = leaf.text();
            if (scope.nodes(name).isPresent()) {
                return scope.nodes(name);
            }
            boolean isRole = name.equals(LAST_CRASHED) || scope.roles().contains(name);
            return (isRole
                            ? Optional.of("'" + name
                                    + "' is a role, which is resolved during the run: name a node or a group")
                            : scope.unknown(name, ImmutableSet.of()))
                    .flatMap(sentence -> scope.refuse(leaf.place(), sentence));
        }

        @Override
        public ImmutableMap<String, Object> schema() {
            return Json.anyOf(
                    Json.object("type", "string"),
                    Json.object("type", "array", "items", Json.object("type", "string")));
        }
    }
}
