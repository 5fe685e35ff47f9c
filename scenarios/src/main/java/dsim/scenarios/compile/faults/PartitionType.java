package dsim.scenarios.compile.faults;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.Target;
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
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// The type of the fault `partition`: a mapping, or only the list of its blocks.
final class PartitionType extends ValueType<Fault> {

    private static final Parameter<Optional<Target>> OF =
            Parameter.of("of", ValueTypes.maybe(TargetType.TARGET), "the nodes to split into blocks");
    private static final Parameter<Optional<Integer>> INTO = Parameter.of(
            "into", ValueTypes.maybe(ValueTypes.count(2, Group.MOST)), "number of blocks, drawn from the seed");
    private static final Parameter<Optional<ImmutableList<Target>>> BLOCKS =
            Parameter.of("blocks", ValueTypes.maybe(ValueTypes.list(TargetType.TARGET)), "the nodes of each block");
    private static final ValueType<Fault> KEYS = RecordType.checked(
            "blocks such as [[p1, p2], all], or a mapping such as {of: p, into: 2}",
            Parameters.of(OF, INTO, BLOCKS),
            PartitionType::partition);

    PartitionType() {
        super(KEYS.name());
    }

    /// The partition as a mapping. Events quote this form, so that both forms give the same run.
    static Tree longForm(Tree written) {
        if (!(written instanceof Tree.Listing)) {
            return written;
        }
        Tree.Mapping mapping = new Tree.Mapping(written.place());
        mapping.put(BLOCKS.name(), written.place(), written);
        return mapping;
    }

    @Override
    public Optional<Fault> read(Tree tree, Scope scope) {
        return KEYS.read(longForm(tree), scope);
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return Json.anyOf(KEYS.schema(), BLOCKS.type().schema());
    }

    private static Optional<Fault> partition(Values values, Tree.Mapping mapping, Scope scope) {
        Optional<Target> of = values.get(OF);
        Optional<Integer> into = values.get(INTO);
        Optional<ImmutableList<Target>> blocks = values.get(BLOCKS);
        if (blocks.isPresent() == (of.isPresent() || into.isPresent()) || of.isPresent() != into.isPresent()) {
            return scope.refuse(mapping.place(), "a partition needs either 'of' and 'into', or 'blocks'");
        } else if (blocks.isEmpty()) {
            return split(of.orElseThrow(), into.orElseThrow(), mapping, scope);
        } else if (blocks.get().size() < 2) {
            return scope.refuse(mapping.keyPlace(BLOCKS.name()), "a partition needs at least two blocks");
        }
        Set<Address> named = new HashSet<>();
        for (Target block : blocks.get()) {
            if (block instanceof Target.Nodes nodes
                    && !nodes.addresses().isEmpty()
                    && !named.addAll(nodes.addresses())) {
                return scope.refuse(
                        mapping.keyPlace(BLOCKS.name()),
                        "a block is left empty, because a node belongs to the first block that names it: write the smaller block first");
            }
        }
        return Optional.of(new Fault.Partition(blocks.get()));
    }

    private static Optional<Fault> split(Target of, int into, Tree.Mapping mapping, Scope scope) {
        boolean isTooFew = of instanceof Target.Nodes nodes && nodes.addresses().size() < into;
        return isTooFew
                ? scope.refuse(mapping.valuePlace(INTO.name()), "more blocks than nodes")
                : Optional.of(new Fault.Split(of, into));
    }
}
