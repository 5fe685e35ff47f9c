package dsim.scenarios.compile.nodes;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Range;
import dsim.document.Numbers;
import dsim.scenarios.model.Identity;
import dsim.scenarios.schema.IdentitySchema;
import dsim.scenarios.schema.IdentitySchema.Part;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The identities of the nodes of a group: ranges for random identities, such as
/// `{days: 1..365, su-id: 1000000..9999999}`, or a list with the identity of each node. A single number is the first
/// component of an identity; the others are 0. Beside the ranges, single nodes may be named with their identities.
final class IdentityType extends ValueType<Identity> {

    static final String BY_POSITION = "by-position";

    private final String algorithm;
    private final String group;
    private final ImmutableList<Part> numbers;
    private final Optional<OptionalInt> count;

    /// The type for a group.
    ///
    /// @param count as in [dsim.scenarios.model.Group]; empty if the count is invalid
    IdentityType(AlgorithmDefinition<?, ?, ?> algorithm, String group, Optional<OptionalInt> count) {
        super("ranges such as {" + example(algorithm) + "}, or a list");
        this.algorithm = algorithm.name();
        this.numbers = numbers(algorithm);
        this.group = group;
        this.count = count;
    }

    private static ImmutableList<Part> numbers(AlgorithmDefinition<?, ?, ?> algorithm) {
        return algorithm.identity().stream()
                .flatMap(type -> new IdentitySchema(type).parts().stream())
                .collect(ImmutableList.toImmutableList());
    }

    private static Scalar<Long> type(Part part) {
        return ValueTypes.WHOLE_NUMBER.where(number -> {
            boolean isWithin =
                    part.range().low() <= number && number <= part.range().high();
            checkArgument(isWithin, "%s must be %s, not %s", part.name(), text(part), number);
            return number;
        });
    }

    private static String text(Part part) {
        return part.range().low() + ".." + part.range().high();
    }

    private static String example(AlgorithmDefinition<?, ?, ?> algorithm) {
        return numbers(algorithm).stream()
                .findFirst()
                .map(first -> first.name() + ": " + text(first))
                .orElse("");
    }

    private static <T> ImmutableList<T> padded(T first, T others, int size) {
        return Stream.iterate(first, _ -> others).limit(size).collect(ImmutableList.toImmutableList());
    }

    @Override
    public Optional<Identity> read(Tree tree, Scope scope) {
        if (tree instanceof Tree.Leaf leaf && leaf.text().equals(BY_POSITION)) {
            return Optional.of(new Identity.ByPosition());
        } else if (numbers.isEmpty()) {
            return scope.refuse(tree.place(), algorithm + " has no identities: remove this key");
        } else if (tree instanceof Tree.Listing listing) {
            return listed(listing, scope);
        } else if (tree instanceof Tree.Leaf leaf && leaf.isNothing()) {
            return refuse(tree, scope);
        }
        Tree common = tree;
        ImmutableMap.Builder<Integer, ImmutableList<Long>> exceptions = ImmutableMap.builder();
        if (tree instanceof Tree.Mapping mapping && !members(mapping).isEmpty()) {
            Tree.Mapping rest = mapping.copy();
            for (String member : members(mapping)) {
                int number = StartType.number(member, group).orElseThrow();
                if (count.isPresent() && number > count.get().orElse(0)) {
                    return scope.refuse(
                            mapping.keyPlace(member),
                            "unknown node '" + member + "': the group has " + Numbers.counted(size(), "node"));
                }
                node(mapping.value(member).orElseThrow(), scope)
                        .ifPresent(identity -> exceptions.put(number - 1, identity));
                rest.remove(member);
            }
            common = rest;
        }
        return read(
                        common,
                        number ->
                                Parameter.of(number.name(), ValueTypes.range(type(number)), text(number), number.doc()),
                        Range.just(0L),
                        scope)
                .flatMap(ranges -> drawn(ranges, exceptions.buildOrThrow(), tree.place(), scope));
    }

    /// The keys that name a member of the group.
    private List<String> members(Tree.Mapping mapping) {
        return mapping.entries().keySet().stream()
                .filter(key -> StartType.number(key, group).isPresent())
                .filter(key -> numbers.stream().noneMatch(part -> part.name().equals(key)))
                .toList();
    }

    /// Reads a value for each component of an identity: from a mapping, or from a text for the first component.
    private <T> Optional<ImmutableList<T>> read(
            Tree tree, Function<Part, Parameter<T>> parameter, T missing, Scope scope) {
        ImmutableList<Parameter<T>> all = numbers.stream().map(parameter).collect(ImmutableList.toImmutableList());
        if (!(tree instanceof Tree.Mapping mapping)) {
            return all.getFirst().type().read(tree, scope).map(value -> padded(value, missing, all.size()));
        }
        Parameters parameters = new Parameters(ImmutableList.copyOf(all));
        parameters.refuseUnknown(mapping, scope, "identity of " + algorithm);
        return parameters
                .read(mapping, scope)
                .map(values -> all.stream().map(values::get).collect(ImmutableList.toImmutableList()));
    }

    /// The number of distinct identities within the ranges of their components.
    static BigInteger different(List<Range<Long>> ranges) {
        return ranges.stream()
                .map(range -> BigInteger.valueOf(range.high())
                        .subtract(BigInteger.valueOf(range.low()))
                        .add(BigInteger.ONE))
                .reduce(BigInteger.ONE, BigInteger::multiply);
    }

    private int size() {
        return count.orElse(OptionalInt.empty()).orElse(1);
    }

    private Optional<Identity> drawn(
            ImmutableList<Range<Long>> ranges,
            ImmutableMap<Integer, ImmutableList<Long>> given,
            SourceRange place,
            Scope scope) {
        BigInteger possible = different(ranges);
        int drawing = size() - given.size();
        if (possible.compareTo(BigInteger.valueOf(drawing)) < 0) {
            boolean isOne = possible.equals(BigInteger.ONE);
            return scope.refuse(
                    place,
                    "only " + possible + (isOne ? " identity is" : " identities are") + " possible for " + drawing
                            + " nodes");
        }
        return Optional.of(given.isEmpty() ? new Identity.Drawn(ranges) : new Identity.PartlyDrawn(ranges, given));
    }

    private Optional<Identity> listed(Tree.Listing listing, Scope scope) {
        int given = listing.items().size();
        if (count.isPresent() && given != size()) {
            return scope.refuse(
                    listing.place(), "expected " + size() + " identities, one for each node, found " + given);
        }
        Map<ImmutableList<Long>, Integer> known = new LinkedHashMap<>();
        for (int i = 0; i < given; i++) {
            Tree item = listing.items().get(i);
            Optional<ImmutableList<Long>> node = node(item, scope);
            Integer earlier = node.isEmpty() ? null : known.putIfAbsent(node.get(), i + 1);
            if (earlier != null) {
                scope.refuse(item.place(), "node " + earlier + " of this list has the same identity");
            }
        }
        return known.size() == given
                ? Optional.of(new Identity.Listed(ImmutableList.copyOf(known.keySet())))
                : Optional.empty();
    }

    private Optional<ImmutableList<Long>> node(Tree tree, Scope scope) {
        if (tree instanceof Tree.Listing) {
            return scope.refuse(
                    tree.place(),
                    "expected the identity of one node, such as {"
                            + numbers.stream()
                                    .map(number -> number.name() + ": "
                                            + number.range().low())
                                    .collect(Collectors.joining(", "))
                            + "}, found " + tree.noun());
        }
        return read(tree, number -> Parameter.of(number.name(), type(number), number.doc()), 0L, scope);
    }

    @Override
    public ImmutableMap<String, Object> schema() {
        return ImmutableMap.of();
    }
}
