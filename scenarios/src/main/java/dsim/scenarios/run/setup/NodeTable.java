package dsim.scenarios.run.setup;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.math.LongMath;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Range;
import dsim.network.LinkSelector;
import dsim.network.Network;
import dsim.network.NodeSet;
import dsim.random.Rng;
import dsim.random.StreamKey;
import dsim.scenarios.model.ClockPlan;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Identity;
import dsim.scenarios.model.LinkRule;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.IdentitySchema;
import dsim.sim.NodeClock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/// The nodes of a run with their identities and clocks. Random values depend only on the seed and the name of the node,
/// except that identities are distinct.
public final class NodeTable {

    private final Scenario scenario;

    /// All nodes by the name of their group, in order; each has its index in the run.
    private final ImmutableMap<String, ImmutableList<Address>> groups;

    private final ImmutableMap<Address, Object> identities;

    private NodeTable(Scenario scenario) {
        this.scenario = scenario;
        ImmutableMap.Builder<String, ImmutableList<Address>> indexed = ImmutableMap.builder();
        int size = 0;
        for (Group group : scenario.groups()) {
            ImmutableList.Builder<Address> nodes = ImmutableList.builder();
            for (Address address : group.addresses()) {
                nodes.add(address.withIndex(size++));
            }
            indexed.put(group.name(), nodes.build());
        }
        this.groups = indexed.buildOrThrow();
        ImmutableMap.Builder<Address, Object> all = ImmutableMap.builder();
        for (AlgorithmDefinition<?, ?, ?> algorithm : scenario.algorithms()) {
            algorithm
                    .identity()
                    .ifPresent(type -> identify(new IdentitySchema(type), scenario.groupsThatRun(algorithm), all));
        }
        this.identities = all.buildOrThrow();
    }

    public static NodeTable of(Scenario scenario) {
        return new NodeTable(scenario);
    }

    /// Adds listed and random identities. A random one differs from all others.
    private void identify(
            IdentitySchema schema, ImmutableList<Group> running, ImmutableMap.Builder<Address, Object> all) {
        boolean areAllThere = running.stream().allMatch(group -> group.without().isEmpty());
        if (areAllThere && running.stream().allMatch(group -> group.identity() instanceof Identity.ByPosition)) {
            return;
        }
        Set<ImmutableList<Long>> taken = new HashSet<>();
        long before = 0;
        for (Group group : running) {
            int[] places = group.places();
            Map<Integer, ImmutableList<Long>> given = group.identity().given();
            for (int i = 0; i < places.length; i++) {
                if (given.containsKey(places[i])) {
                    ImmutableList<Long> numbers = Objects.requireNonNull(given.get(places[i]));
                    taken.add(numbers);
                    all.put(of(group).get(i), schema.ofNumbers(numbers));
                } else if (group.identity() instanceof Identity.ByPosition) {
                    ImmutableList<Long> numbers = schema.numbersOf(before + places[i] + 1);
                    taken.add(numbers);
                    if (!areAllThere) {
                        all.put(of(group).get(i), schema.ofNumbers(numbers));
                    }
                }
            }
            before += group.count().orElse(1);
        }
        for (Group group : running) {
            Identity identity = group.identity();
            int[] places = group.places();
            for (int i = 0; i < places.length && !identity.ranges().isEmpty(); i++) {
                if (!identity.given().containsKey(places[i])) {
                    Address node = of(group).get(i);
                    all.put(node, schema.ofNumbers(drawn(identity, rng("identity", node), taken)));
                }
            }
        }
    }

    /// Draws until the identity is unused. The scenario is checked to have enough identities.
    private static ImmutableList<Long> drawn(Identity identity, Rng rng, Set<ImmutableList<Long>> taken) {
        ImmutableList<Long> numbers;
        do {
            numbers = identity.ranges().stream()
                    .map(range -> rng.between(range.low(), range.high()))
                    .collect(ImmutableList.toImmutableList());
        } while (!taken.add(numbers));
        return numbers;
    }

    private Rng rng(String purpose, Address node) {
        return new Rng(StreamKey.of(scenario.seed(), purpose).with(node.key()));
    }

    /// The nodes of a group, in order.
    public ImmutableList<Address> of(Group group) {
        ImmutableList<Address> nodes = groups.get(group.name());
        if (nodes == null) {
            throw new IllegalArgumentException("no group " + group.name());
        }
        return nodes;
    }

    /// The groups that run the same algorithm as a group, itself included.
    public ImmutableMap<String, ImmutableList<Address>> groupsLike(Group group) {
        return scenario.groupsThatRun(group.algorithm()).stream()
                .collect(ImmutableMap.toImmutableMap(Group::name, this::of));
    }

    /// The identities that are listed or drawn, as records of the algorithm.
    public ImmutableMap<Address, Object> identities() {
        return identities;
    }

    /// The identities of all nodes of an algorithm, including identities by position.
    public ImmutableMap<Address, Object> identitiesOf(AlgorithmDefinition<?, ?, ?> algorithm) {
        ImmutableMap.Builder<Address, Object> all = ImmutableMap.builder();
        algorithm.identity().map(IdentitySchema::new).ifPresent(schema -> {
            long position = 1;
            for (Address node : scenario.deployment(algorithm).nodes()) {
                Object given = identities.get(node);
                all.put(node, given == null ? schema.ofNumbers(schema.numbersOf(position)) : given);
                position++;
            }
        });
        return all.buildOrThrow();
    }

    /// The network between the nodes.
    public Network.Builder network() {
        Supplier<ImmutableMap<Address, Integer>> indexes = Suppliers.memoize(() -> groups.values().stream()
                .flatMap(ImmutableList::stream)
                .collect(ImmutableMap.toImmutableMap(node -> node, Address::index))); // most networks are uniform
        Function<ImmutableList<Address>, NodeSet> set = nodes -> NodeSet.of(nodes.stream()
                .mapToInt(node -> indexes.get().getOrDefault(node, -1))
                .toArray());
        int size = groups.values().stream().mapToInt(ImmutableList::size).sum();
        Network.Builder network = Network.builder(size, scenario.network().base())
                .latencyPerPair(scenario.network().isLatencyPerPair());
        for (LinkRule rule : scenario.network().rules()) {
            NodeSet from = set.apply(rule.from());
            NodeSet to = set.apply(rule.to());
            network.rule(
                    rule.bothWays() ? LinkSelector.between(from, to) : LinkSelector.oneWay(from, to),
                    rule.change()::of);
        }
        for (Group group : scenario.groups()) {
            if (group.up().isLimited()) {
                network.uplink(set.apply(of(group)), group.up());
            }
            if (group.down().isLimited()) {
                network.downlink(set.apply(of(group)), group.down());
            }
        }
        return network;
    }

    /// The offset that a node draws for its clock.
    public Duration clockOffset(Address node, ClockPlan plan) {
        return rng("clock", node).between(plan.offset().low(), plan.offset().high());
    }

    /// The clock of a node, with its random offset and drift.
    NodeClock clock(Address node, ClockPlan plan) {
        Rng rng = rng("clock", node);
        return new NodeClock(
                LongMath.saturatedAdd(
                        rng.between(plan.offset().low(), plan.offset().high()).toNanos(),
                        plan.year().map(this::nanosUntilMomentIn).orElse(0L)),
                rng.between(plan.driftPpb().low(), plan.driftPpb().high()),
                rng.between(plan.noise().low(), plan.noise().high()).toNanos());
    }

    /// The time from the start of 2000 to a random second of these years. Every node draws the same second.
    private long nanosUntilMomentIn(Range<Integer> years) {
        Rng rng = new Rng(StreamKey.of(scenario.seed(), "year"));
        return rng.between(secondsUntil(years.low()), secondsUntil(years.high() + 1) - 1) * 1_000_000_000;
    }

    /// The seconds from the start of 2000 to the start of a year. Between 1901 and 2099, every fourth year is a leap
    /// year.
    private static long secondsUntil(int year) {
        return (365L * (year - 2000) + Math.floorDiv(year - 1997, 4)) * 86_400;
    }
}
