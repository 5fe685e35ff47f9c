package dsim.scenarios.compile.nodes;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multimaps;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.algorithm.Range;
import dsim.scenarios.compile.nodes.GroupFormat.ResolvedGroup;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Identity;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.IdentitySchema;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Checks that groups which run the same algorithm can run, agree on shared parameters and have distinct identities.
final class GroupCompatibility {

    private final ImmutableList<ResolvedGroup> groups;
    private final Scope scope;

    private GroupCompatibility(Collection<ResolvedGroup> groups, Scope scope) {
        this.groups = ImmutableList.copyOf(groups);
        this.scope = scope;
    }

    /// Reports conflicts between groups.
    static void check(ImmutableList<ResolvedGroup> groups, Scope scope) {
        ImmutableListMultimap<AlgorithmDefinition<?, ?, ?>, ResolvedGroup> byAlgorithm =
                Multimaps.index(groups, each -> each.group().algorithm());
        for (AlgorithmDefinition<?, ?, ?> algorithm : byAlgorithm.keySet()) {
            byAlgorithm.keySet().stream()
                    .takeWhile(earlier -> earlier != algorithm)
                    .flatMap(earlier -> sharedCheck(earlier, algorithm).stream())
                    .findFirst()
                    .ifPresent(sentence ->
                            scope.refuse(byAlgorithm.get(algorithm).getFirst().place(GroupFormat.RUN), sentence));
        }
        byAlgorithm.asMap().forEach((algorithm, running) -> new GroupCompatibility(running, scope).check(algorithm));
    }

    /// The error message if two algorithms define different checks with the same name.
    private static Optional<String> sharedCheck(AlgorithmDefinition<?, ?, ?> one, AlgorithmDefinition<?, ?, ?> other) {
        return other.checks().stream()
                .filter(check -> !NameType.givesWay(one, check.name()) && !NameType.givesWay(other, check.name()))
                .filter(check -> Scope.find(one.checks(), CheckDefinition::name, check.name())
                        .filter(same -> !same.equals(check))
                        .isPresent())
                .findFirst()
                .map(check -> one.name() + " and " + other.name() + " both have a check '" + check.name()
                        + "': run them in separate scenarios");
    }

    private void check(AlgorithmDefinition<?, ?, ?> algorithm) {
        for (Parameter<?> shared : ConfigSchema.of(algorithm.config()).shared()) {
            Iterables.skip(groups, 1).forEach(group -> checkEqual(shared, group));
        }
        int nodes = groups.stream().mapToInt(each -> each.group().size()).sum();
        groups.forEach(each -> algorithm
                .problem(each.group().program().config(), nodes)
                .ifPresent(sentence -> scope.refuse(each.place(GroupFormat.PARAMS), sentence)));
        if (groups.size() > 1 || !groups.getFirst().group().identity().given().isEmpty()) {
            algorithm.identity().ifPresent(type -> checkIdentities(new IdentitySchema(type)));
        }
    }

    private void checkEqual(Parameter<?> shared, ResolvedGroup other) {
        ResolvedGroup first = groups.getFirst();
        if (!other.params().get(shared).equals(first.params().get(shared))) {
            scope.refuse(
                    place(other, shared.name()),
                    "'" + shared.name() + "' must be the same in all groups that run "
                            + other.group().algorithm().name() + ": group "
                            + first.group().name() + " has another value");
        }
    }

    private static SourceRange place(ResolvedGroup group, String parameter) {
        return group.mapping()
                .value(GroupFormat.PARAMS)
                .map(params -> ((Tree.Mapping) params).valuePlace(parameter))
                .filter(place -> place.origin().kind() != Source.Kind.DEFAULT)
                .orElseGet(() -> group.place(GroupFormat.PARAMS));
    }

    /// Checks that identities are distinct, and that random ones have a sufficient range.
    private void checkIdentities(IdentitySchema schema) {
        Map<ImmutableList<Long>, Address> known = new HashMap<>();
        int position = 0;
        for (ResolvedGroup each : groups) {
            ImmutableList<Address> nodes = each.group().addresses();
            int[] places = each.group().places();
            for (int i = 0; i < nodes.size(); i++) {
                Address node = nodes.get(i);
                ImmutableList<Long> numbers;
                if (!ranges(each.group()).isEmpty()) {
                    numbers = each.group().identity().given().get(places[i]);
                } else if (each.group().identity() instanceof Identity.Listed listed) {
                    numbers = listed.nodes().get(i);
                } else {
                    numbers = schema.numbersOf(position + i + 1);
                }
                Address other = numbers == null ? null : known.putIfAbsent(numbers, node);
                if (other != null) {
                    scope.refuse(
                            each.place(GroupFormat.IDENTITY),
                            node.host() + " would have the same identity as " + other.host());
                    return;
                }
            }
            position += each.group().size();
        }
        groups.stream()
                .filter(each -> !ranges(each.group()).isEmpty())
                .forEach(each -> checkEnough(each, ranges(each.group()), known.keySet()));
    }

    private static ImmutableList<Range<Long>> ranges(Group group) {
        return group.identity().ranges();
    }

    /// How many nodes of a group draw their identities.
    private static long draws(Group group) {
        return Arrays.stream(group.places())
                .filter(place -> !group.identity().given().containsKey(place))
                .count();
    }

    private void checkEnough(
            ResolvedGroup drawn, ImmutableList<Range<Long>> ranges, Collection<ImmutableList<Long>> known) {
        long fixed = known.stream()
                .filter(numbers ->
                        areMeeting(ranges, numbers.stream().map(Range::just).collect(ImmutableList.toImmutableList())))
                .count();
        long others = groups.stream()
                .map(ResolvedGroup::group)
                .filter(group -> !ranges(group).isEmpty() && areMeeting(ranges, ranges(group)))
                .mapToLong(GroupCompatibility::draws)
                .sum();
        BigInteger possible = IdentityType.different(ranges);
        if (possible.compareTo(BigInteger.valueOf(fixed + others)) < 0) {
            scope.refuse(
                    drawn.place(GroupFormat.IDENTITY),
                    "only " + possible + " identities are possible for " + (fixed + others)
                            + " nodes of all groups that run "
                            + drawn.group().algorithm().name());
        }
    }

    private static boolean areMeeting(ImmutableList<Range<Long>> some, ImmutableList<Range<Long>> others) {
        for (int i = 0; i < some.size(); i++) {
            if (some.get(i).high() < others.get(i).low()
                    || others.get(i).high() < some.get(i).low()) {
                return false;
            }
        }
        return true;
    }
}
