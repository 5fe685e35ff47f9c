package dsim.scenarios.program.process;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.primitives.Ints;
import dsim.node.Behaviour;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.watch.Identities;
import dsim.sim.socket.Host;
import dsim.sim.socket.Machine;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Finds the nodes that the values of `link` and `unlink` name, for all processes of a run. A value may be the name,
/// identity, address, port or number of a node.
///
/// A link counts only while both of its peers are running. A paused node counts as running, but a program that has
/// exited does not. When a program restarts, dsim forgets the links that it had reported. A late `unlink` of its
/// earlier port or identity does not remove a link that was reported since.
final class LinkReports {

    private static final int QUOTED = 60;

    private final List<ProgramNode> programs;
    private final Map<String, String> nodesByIdentity = new HashMap<>();
    private final Map<WatchRule.Key, String> firstIgnored = new EnumMap<>(WatchRule.Key.class);

    /// The links that each process has reported. A rule for messages repeats them often, but the trace needs each only
    /// once.
    private final SetMultimap<String, String> reported = LinkedHashMultimap.create();

    /// The values of each process that name no node yet: a neighbour may bind its port or print its identity later.
    private final SetMultimap<String, String> unknown = LinkedHashMultimap.create();

    /// The pairs of nodes whose latest processes have a link.
    private final Set<Set<String>> current = new HashSet<>();

    /// The identities that the latest process of each node has printed.
    private final SetMultimap<String, String> identities = LinkedHashMultimap.create();

    LinkReports(List<ProgramNode> programs) {
        this.programs = programs;
    }

    void onStart(ProgramNode node) {
        reported.removeAll(node.name());
        unknown.removeAll(node.name());
        identities.removeAll(node.name());
        current.removeIf(pair -> pair.contains(node.name()));
    }

    void onIdentity(ProgramNode node, String identity) {
        nodesByIdentity.put(Identities.normalized(identity), node.name());
        identities.put(node.name(), Identities.normalized(identity));
    }

    /// The neighbours that a value lists. Several words stay together if they may be an identity that a node prints
    /// later.
    List<String> neighbours(ProgramNode node, Host host, String value) {
        if (!node.config().edition().has(Behaviour.LISTS_OF_LINKS)
                || find(node, host, value).isPresent()) {
            return List.of(value);
        }
        List<String> items =
                NeighbourList.split(value, word -> host.resolve(word).isPresent());
        boolean mayBeIdentity = node.config().has(WatchRule.Key.ID)
                && !items.isEmpty()
                && items.stream().allMatch(item -> find(node, host, item).isEmpty());
        return mayBeIdentity ? List.of(value) : items;
    }

    void link(ProgramNode node, Machine machine, String value) {
        neighbours(node, machine.host(), value).forEach(neighbour -> linkTo(node, machine, neighbour));
    }

    private void linkTo(ProgramNode node, Machine machine, String value) {
        Optional<String> other = find(node, machine.host(), value);
        if (other.isEmpty()) {
            unknown.put(node.name(), value);
        } else if (!other.get().equals(node.name())) {
            if (!namesEarlierProcess(machine.host(), value, other.get())) {
                current.add(ImmutableSet.of(node.name(), other.get()));
            }
            if (reported.put(node.name(), other.get())) {
                machine.emit(new ProgramObservation.Linked(other.get()));
            }
        }
    }

    /// Reports an `unlink`, after which both ends may report the link anew. Returns whether the value was understood.
    boolean unlink(ProgramNode node, Machine machine, String value) {
        boolean wasUnknown = unknown.remove(node.name(), value);
        Optional<String> other = find(node, machine.host(), value);
        other.ifPresent(name -> {
            forget(node.name(), name, machine.host());
            forget(name, node.name(), machine.host());
            Set<String> pair = ImmutableSet.of(node.name(), name);
            if (current.contains(pair) && namesEarlierProcess(machine.host(), value, name)) {
                machine.emit(new ProgramObservation.UnlinkedEarlier(name));
            } else {
                current.remove(pair);
                machine.emit(new ProgramObservation.Unlinked(name));
            }
        });
        return wasUnknown || other.isPresent();
    }

    /// Whether a value names a node by an identity or a port that the node had only before its restart.
    private boolean namesEarlierProcess(Host host, String value, String node) {
        String identity = Identities.normalized(value);
        if (nodesByIdentity.containsKey(identity)) {
            return identities.containsKey(node) && !identities.containsEntry(node, identity);
        }
        List<String> words = NeighbourList.words(value);
        Integer port = portIn(words);
        return port != null && byAddress(host, words).isPresent() && host.usesOtherPorts(node, port);
    }

    private void forget(String reporter, String neighbour, Host host) {
        reported.remove(reporter, neighbour);
        programs.stream()
                .filter(node -> node.name().equals(reporter))
                .forEach(node -> unknown.get(reporter)
                        .removeIf(value -> find(node, host, value).equals(Optional.of(neighbour))));
    }

    /// Reports the links whose other end has become known, and returns the first value that still names no node.
    Optional<String> onEndOfRun(ProgramNode node, Machine machine) {
        unknown.removeAll(node.name()).forEach(value -> link(node, machine, value));
        return unknown.get(node.name()).stream().findFirst();
    }

    /// Words the warning about a value. A wrong pattern spoils all values, so all nodes share one warning that quotes
    /// the first.
    String warning(WatchRule.Key key, String value) {
        return "values that are not the name, id, address or port of one node were ignored. The first was '" + key
                + ": " + Ascii.truncate(firstIgnored.computeIfAbsent(key, _ -> value), QUOTED, "...") + "'";
    }

    /// Whether a value is just the name or the identity of a node.
    boolean isNameOrIdentity(Host host, String value) {
        return host.isNode(value) || nodesByIdentity.containsKey(Identities.normalized(value));
    }

    /// The node whose address or port a value is.
    static Optional<String> byAddress(Host host, String value) {
        List<String> words = NeighbourList.words(value);
        return words.isEmpty() ? Optional.empty() : byAddress(host, words);
    }

    private Optional<String> find(ProgramNode reporter, Host host, String value) {
        List<String> words = NeighbourList.words(value);
        String word = words.size() == 1 ? words.getFirst() : value;
        return Optional.of(word)
                .filter(host::isNode)
                .or(() -> Optional.ofNullable(nodesByIdentity.get(Identities.normalized(value))))
                .or(() -> byAddress(host, words))
                .or(() -> byNumber(reporter, word))
                .or(() -> byItemWithDegree(reporter, host, value));
    }

    /// If p1 itself prints `p1: 2`, the number may well be its neighbour, so that item is not read.
    private static Optional<String> byItemWithDegree(ProgramNode reporter, Host host, String item) {
        if (!reporter.config().edition().has(Behaviour.LISTS_OF_LINKS)) {
            return Optional.empty();
        }
        return NeighbourList.withoutDegree(item, host::isNode)
                .flatMap(word -> host.isNode(word) ? Optional.of(word) : byAddress(host, word))
                .filter(node -> !node.equals(reporter.name()));
    }

    /// Reads a host, a port, or both. Java prints a host twice, by name and by address.
    private static Optional<String> byAddress(Host host, List<String> words) {
        Integer port = portIn(words);
        List<Optional<String>> ips = words.subList(0, words.size() - (port == null ? 0 : 1)).stream()
                .map(host::resolve)
                .distinct()
                .toList();
        if (ips.size() > 1) {
            return Optional.empty();
        }
        Optional<String> resolved = ips.isEmpty() ? host.resolve("localhost") : ips.getFirst();
        return resolved.flatMap(ip -> port == null ? host.nodeAt(ip) : host.nodeAt(ip, port));
    }

    private static @Nullable Integer portIn(List<String> words) {
        return words.isEmpty() ? null : Ints.tryParse(words.getLast());
    }

    /// Without a rule for `id`, the number in a node's name is its identity within its group.
    private Optional<String> byNumber(ProgramNode reporter, String number) {
        return programs.stream()
                .filter(node ->
                        node.group().equals(reporter.group()) && !node.config().has(WatchRule.Key.ID))
                .filter(node -> String.valueOf(node.number()).equals(number))
                .map(ProgramNode::name)
                .findFirst();
    }
}
