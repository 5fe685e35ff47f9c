package dsim.scenarios.program.check;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.scenarios.program.watch.Identities;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// The likely ids of programs that have no rule for `id`. An argument that differs in all command lines may be the id,
/// and otherwise the number in a node's name may be.
final class Numberings {
    /// Each numbering maps the ids to their nodes.
    private final List<Map<String, Address>> ofArguments = new ArrayList<>();

    private final List<Map<String, Address>> ofNames = new ArrayList<>();

    private final Map<Address, String> numbersInNames = new LinkedHashMap<>();
    private int highestNumber;

    Numberings(List<Deployment.NodeGroup<ProgramSettings>> groups) {
        Map<Address, List<String>> arguments = new LinkedHashMap<>();
        for (Deployment.NodeGroup<ProgramSettings> group : groups) {
            if (group.config().has(WatchRule.Key.LEADER)) {
                Group.numbers(group.name(), group.nodes()).forEach((node, number) -> {
                    String command = group.config()
                            .command()
                            .expand(node.host(), number, group.config().groupSize(), _ -> 0);
                    arguments.put(node, Splitter.on('/').splitToList(Identities.normalized(command)));
                    numbersInNames.put(node, number.toString());
                    highestNumber = Math.max(highestNumber, number);
                });
            }
        }
        addDistinctColumns(arguments, ofArguments);
        addDistinctColumns(Maps.transformValues(numbersInNames, List::of), ofNames);
    }

    private static void addDistinctColumns(Map<Address, List<String>> words, List<Map<String, Address>> numberings) {
        int columns = words.values().stream().mapToInt(List::size).min().orElse(0);
        for (int column = 0; column < columns; column++) {
            Map<String, Address> nodes = new HashMap<>();
            for (Map.Entry<Address, List<String>> row : words.entrySet()) {
                nodes.put(row.getValue().get(column), row.getKey());
            }
            if (nodes.size() == words.size()) {
                numberings.add(nodes);
            }
        }
    }

    /// Notes that all followers call a leader by an id. Numberings that lack the id are dropped, and those that explain
    /// it are preferred.
    void narrow(String id, Address leader) {
        ofArguments.removeIf(nodes -> !nodes.containsKey(id));
        ofNames.removeIf(nodes -> !nodes.containsKey(id));
        if (ofArguments.stream().anyMatch(nodes -> Objects.equals(nodes.get(id), leader))) {
            ofArguments.removeIf(nodes -> !Objects.equals(nodes.get(id), leader));
        }
    }

    /// Notes an id that a program has printed. If it is a node's number, arguments that lack it are not the ids.
    void onNamed(String id) {
        if (numbersInNames.containsValue(id)) {
            ofArguments.removeIf(nodes -> !nodes.containsKey(id));
        }
    }

    /// The id of each node, for programs that cannot show theirs by saying `self`. The ids are the numbers in the
    /// names, unless an argument such as `{n-1}` gives these numbers to other nodes. If several arguments do so in
    /// different ways, no id is known.
    Map<Address, String> ids() {
        List<Map<Address, String>> rivals = numbersInArguments()
                .<Map<Address, String>>map(nodes -> ImmutableBiMap.copyOf(nodes).inverse())
                .distinct()
                .toList();
        if (rivals.isEmpty() || rivals.contains(numbersInNames)) {
            return numbersInNames;
        }
        return rivals.size() == 1 ? rivals.getFirst() : ImmutableMap.of();
    }

    private Stream<Map<String, Address>> numbersInArguments() {
        return ofArguments.stream()
                .filter(nodes -> numbersInNames.values().stream().anyMatch(nodes::containsKey));
    }

    /// Whether an argument such as `{n}` or `{n-1}` may be the id.
    boolean areInArguments() {
        return numbersInArguments().findAny().isPresent();
    }

    /// The highest number in the name of a node; 0 if no program has a rule for `leader`.
    int highestNumber() {
        return highestNumber;
    }

    /// The node that has an id; empty if the remaining numberings give the id to no node, or to several.
    Optional<Address> ownerOf(String id) {
        List<Address> byArguments = owners(ofArguments, id);
        List<Address> owners = byArguments.isEmpty() ? owners(ofNames, id) : byArguments;
        return owners.size() == 1 ? Optional.of(owners.getFirst()) : Optional.empty();
    }

    private static List<Address> owners(List<Map<String, Address>> numberings, String id) {
        return numberings.stream()
                .flatMap(nodes -> Optional.ofNullable(nodes.get(id)).stream())
                .distinct()
                .toList();
    }
}
