package dsim.scenarios.program.watch;

import com.google.common.base.Splitter;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The likely ids of programs that have no rule for {@code id}. An argument that differs in all command lines may be the id, and otherwise
 * the number in a node's name may be. A numbering is dropped as soon as the run contradicts it.
 */
final class Numberings {
    /** Each numbering maps the ids to their nodes. */
    private final List<Map<String, Address>> ofArguments = new ArrayList<>();

    private final List<Map<String, Address>> ofNames = new ArrayList<>();

    Numberings(List<Deployment.NodeGroup<ProgramSettings>> groups) {
        Map<Address, List<String>> arguments = new LinkedHashMap<>();
        Map<Address, List<String>> numbers = new LinkedHashMap<>();
        for (Deployment.NodeGroup<ProgramSettings> group : groups) {
            if (group.config().has(WatchRule.Key.LEADER)) {
                Group.numbers(group.name(), group.nodes()).forEach((node, number) -> {
                    String command = group.config()
                            .command()
                            .expand(node.host(), number, group.config().groupSize(), any -> 0);
                    arguments.put(node, Splitter.on('/').splitToList(Identities.normalized(command)));
                    numbers.put(node, List.of(number.toString()));
                });
            }
        }
        addDistinctColumns(arguments, ofArguments);
        addDistinctColumns(numbers, ofNames);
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

    /** Keeps only the numberings that give this id to a node that can have it. */
    void require(String id, Predicate<Address> canHaveIt) {
        Predicate<Map<String, Address>> isWrong = nodes -> !nodes.containsKey(id) || !canHaveIt.test(nodes.get(id));
        ofArguments.removeIf(isWrong);
        ofNames.removeIf(isWrong);
    }

    /** The nodes to which the remaining numberings give an id. */
    List<Address> ownersOf(String id) {
        return (ofArguments.isEmpty() ? ofNames : ofArguments)
                .stream()
                        .flatMap(nodes -> Optional.ofNullable(nodes.get(id)).stream())
                        .distinct()
                        .toList();
    }
}
