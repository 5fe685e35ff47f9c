package dsim.scenarios.schema;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.RoleDefinition;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Suggestions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Resolves the names in a scenario. All groups are declared before anything else is resolved.
public final class Scope {

    /// The name that refers to all nodes.
    public static final String ALL = "all";

    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    private final Diagnostics diagnostics;
    private final ResourceLoader files;
    private final Optional<ImmutableMap<Address, Address>> endpoints;
    private final Map<String, DeclaredGroup> groups = new LinkedHashMap<>();
    private final Set<Address> contacts = new HashSet<>();
    private final Set<Address> lastNodes = new HashSet<>();
    private final Set<WatchRule.Key> watched = new HashSet<>();
    private boolean isComplete = true;
    private boolean hasTrigger;
    private Optional<ImmutableList<Address>> all = Optional.empty();
    private Optional<Duration> end = Optional.empty();
    private boolean mayGoOn;
    private Duration roundTrip = Duration.ZERO;

    /// A group, which may be partly invalid.
    ///
    /// @param count as in [Group]
    /// @param memoized the nodes, computed on demand; empty if the count is unknown
    private record DeclaredGroup(
            String name,
            Optional<OptionalInt> count,
            ImmutableSet<Integer> without,
            Optional<AlgorithmDefinition<?, ?, ?>> algorithm,
            Supplier<ImmutableList<Address>> memoized) {

        ImmutableList<Address> nodes() {
            return memoized.get();
        }

        String first() {
            return count.orElseThrow().isEmpty() ? name : name + 1;
        }

        boolean has(String node) {
            return count.isPresent()
                    && (count.get().isEmpty()
                            ? name.equals(node)
                            : numberOf(node).orElse(Integer.MAX_VALUE)
                                            <= count.get().getAsInt()
                                    && !without.contains(numberOf(node).getAsInt()));
        }

        /// The number in the name of a node, from 1; empty if the name does not belong to this group.
        OptionalInt numberOf(String node) {
            String number = node.startsWith(name) ? node.substring(name.length()) : "";
            return NUMBER.matcher(number).matches() ? OptionalInt.of(Integer.parseInt(number)) : OptionalInt.empty();
        }

        String description() {
            OptionalInt size = count.orElseThrow();
            if (size.isEmpty()) {
                return "'" + name + "' is a single node.";
            }
            return "group " + name + " has " + name
                    + (size.getAsInt() == 1 ? "1 only" : "1.." + name + size.getAsInt())
                    + without.stream().map(left -> ", without " + name + left).collect(Collectors.joining())
                    + ".";
        }
    }

    /// Creates an empty scope.
    ///
    /// @param files the files that the scenario can refer to
    /// @param endpoints the known real addresses of nodes; present for live runs
    public Scope(Diagnostics diagnostics, ResourceLoader files, Optional<ImmutableMap<Address, Address>> endpoints) {
        this.diagnostics = diagnostics;
        this.files = files;
        this.endpoints = endpoints;
    }

    /// The scope for options of live commands, where nodes are given as `HOST:PORT`.
    public static Scope ofCommandLine(Diagnostics diagnostics) {
        return new Scope(diagnostics, ResourceLoader.empty(), Optional.of(ImmutableMap.of()));
    }

    /// Reports an error and returns an empty value.
    public <T> Optional<T> refuse(SourceRange place, String sentence) {
        diagnostics.problem(place, sentence);
        return Optional.empty();
    }

    /// The receiver of errors.
    public Diagnostics diagnostics() {
        return diagnostics;
    }

    /// The files that the scenario can refer to.
    public ResourceLoader files() {
        return files;
    }

    /// Whether nodes can send to other programs.
    public boolean isLive() {
        return endpoints.isPresent();
    }

    Address endpoint(Address node) {
        return endpoints.flatMap(known -> Optional.ofNullable(known.get(node))).orElse(node);
    }

    /// The virtual time at which the run stops, if known.
    public Optional<Duration> end() {
        return end;
    }

    /// Declares when the run stops.
    public void endAt(Duration time) {
        end = Optional.of(time);
    }

    /// Whether the run goes on after its [#end] if its task is not done.
    public boolean mayGoOn() {
        return mayGoOn;
    }

    public void setMayGoOn() {
        mayGoOn = true;
    }

    /// The longest round trip that the scenario's network needs.
    public Duration roundTrip() {
        return roundTrip;
    }

    public void setRoundTrip(Duration longest) {
        roundTrip = longest;
    }

    /// The delay of a planned time. If the run would end during the delay, this method warns and returns zero.
    public Duration delayWithinRun(Duration planned, Duration delay, SourceRange place) {
        if (delay.isZero() || !isAfterEnd(planned.plus(delay))) {
            return delay;
        }
        diagnostics.warning(
                place, "the run is too short to postpone this until the nodes are ready: choose a later stop");
        return Duration.ZERO;
    }

    /// Whether the run stops before a time.
    public boolean isAfterEnd(Duration time) {
        return end.isPresent() && time.compareTo(end.get()) > 0;
    }

    /// Whether the fault that is being read has a condition, so that the name `trigger` refers to a node.
    public boolean hasTrigger() {
        return hasTrigger;
    }

    public void setHasTrigger(boolean hasTrigger) {
        this.hasTrigger = hasTrigger;
    }

    /// Notes that a fault aims at a node only because the node is the last of its group.
    public void targetAsLast(Address node) {
        lastNodes.add(node);
    }

    public boolean areTargetedAsLast(List<Address> nodes) {
        return lastNodes.containsAll(nodes);
    }

    /// Declares that there are invalid groups. Unknown names may belong to them and are not reported.
    public void setIncomplete() {
        isComplete = false;
    }

    /// Declares a group.
    ///
    /// @param count as in [Group]; empty if invalid
    /// @param without as in [Group]
    /// @param algorithm the algorithm; empty if invalid
    public void declare(
            String name,
            Optional<OptionalInt> count,
            ImmutableSet<Integer> without,
            Optional<AlgorithmDefinition<?, ?, ?>> algorithm) {
        Supplier<ImmutableList<Address>> nodes = Suppliers.memoize(
                () -> count.map(known -> Group.addresses(name, known, without)).orElseGet(ImmutableList::of));
        groups.put(name, new DeclaredGroup(name, count, without, algorithm, nodes));
    }

    /// The error message if a group has a node with the same name as one of an earlier group.
    public Optional<String> clash(String name) {
        DeclaredGroup group = Optional.ofNullable(groups.get(name)).orElseThrow();
        for (DeclaredGroup other : groups.values()) {
            if (!other.name().equals(group.name())
                    && other.count().isPresent()
                    && group.count().isPresent()) {
                String first = other.has(group.first()) ? group.first() : other.first();
                if (other.has(first) && group.has(first)) {
                    return Optional.of("node '" + first + "' also belongs to group " + other.name());
                }
            }
        }
        return Optional.empty();
    }

    /// The nodes that a name stands for. It may name a node or a group, or be `all`.
    public Optional<ImmutableList<Address>> nodes(String name) {
        DeclaredGroup group = groups.get(name);
        if (group != null) {
            return Optional.of(group.nodes());
        } else if (name.equals(ALL)) {
            return Optional.of(all());
        }
        return groups.values().stream()
                .filter(each -> each.has(name))
                .findFirst()
                .map(_ -> ImmutableList.of(Group.address(name)));
    }

    private ImmutableList<Address> all() {
        if (all.isEmpty()) {
            all = Optional.of(groups.values().stream()
                    .flatMap(group -> group.nodes().stream())
                    .collect(ImmutableList.toImmutableList()));
        }
        return all.get();
    }

    /// Declares that parameters refer to these nodes, so that other nodes can send to them.
    void addContacts(ImmutableList<Address> nodes) {
        contacts.addAll(nodes);
    }

    /// Whether parameters refer to any of these nodes.
    public boolean hasContact(ImmutableList<Address> nodes) {
        return Iterables.any(nodes, contacts::contains);
    }

    /// The node to suggest in an error message: the first node that runs a server, or else a placeholder.
    String likelyServer() {
        return groups.values().stream()
                .filter(group ->
                        group.algorithm().filter(AlgorithmDefinition::isServer).isPresent())
                .flatMap(group -> group.nodes().stream())
                .map(Address::host)
                .findFirst()
                .orElse("NODE");
    }

    /// The known algorithms of all groups.
    public ImmutableSet<AlgorithmDefinition<?, ?, ?>> algorithms() {
        return groups.values().stream()
                .flatMap(group -> group.algorithm().stream())
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The known algorithms of these nodes.
    public ImmutableSet<AlgorithmDefinition<?, ?, ?>> algorithmsOf(ImmutableList<Address> nodes) {
        Set<Address> wanted = new HashSet<>(nodes);
        return groups.values().stream()
                .filter(group -> Iterables.any(group.nodes(), wanted::contains))
                .flatMap(group -> group.algorithm().stream())
                .collect(ImmutableSet.toImmutableSet());
    }

    /// Notes that a rule of `watch` has this key.
    public void watch(WatchRule.Key key) {
        watched.add(key);
    }

    public boolean isWatched(WatchRule.Key key) {
        return watched.contains(key);
    }

    /// Whether the algorithm of every group is known.
    public boolean areAlgorithmsKnown() {
        return isComplete
                && groups.values().stream().allMatch(group -> group.algorithm().isPresent());
    }

    /// The roles of all algorithms.
    public ImmutableSet<String> roles() {
        return algorithms().stream()
                .flatMap(algorithm -> algorithm.roles().stream())
                .map(RoleDefinition::name)
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The error message for an unknown name of a node; empty if the name may belong to an invalid group.
    ///
    /// @param words additional valid names
    public Optional<String> unknown(String name, ImmutableSet<String> words) {
        for (DeclaredGroup group : groups.values()) {
            if (group.numberOf(name).isPresent()) {
                return group.count().map(_ -> "unknown node '" + name + "': " + group.description());
            }
        }
        if (!isComplete || (!words.isEmpty() && !areAlgorithmsKnown())) {
            return Optional.empty();
        }
        List<String> known = new ArrayList<>(groups.keySet());
        known.addAll(words);
        known.add(ALL);
        return Optional.of("unknown node or group '" + name + "'. " + Suggestions.hint(name, known));
    }

    /// The first element with a name.
    public static <E> Optional<E> find(Iterable<E> all, Function<E, String> nameOf, String name) {
        for (E each : all) {
            if (nameOf.apply(each).equals(name)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
