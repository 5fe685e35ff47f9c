package dsim.scenarios.request.editing;

import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Edit.Given;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.request.Request;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The options of a saved run that no later option has replaced. An option replaces an earlier option with the same
/// subject. Faults add up, and the values of `--set` apply in their order.
final class SavedOptions {

    private final List<Edit> edits;
    private final List<String> nodes;
    private final InputOptions inputs;
    private final String largestGroup;
    private List<Given> kept = new ArrayList<>();

    /// Collects the options of a saved run, and lets `later` replace them.
    ///
    /// @param scenario the scenario to which the options will apply
    SavedOptions(Request saved, Tree.Mapping scenario, List<Given> later) {
        this.edits = saved.source().edits().stream()
                .filter(edit -> edit.author() == Edit.Author.USER && !edit.isWithin("seed"))
                .toList();
        Tree.Mapping changed = saved.unchanged().tree();
        this.nodes = List.copyOf(changed.mappingsIn("nodes").keySet());
        this.inputs = new InputOptions(changed);
        this.largestGroup =
                ShortOption.largestGroups(scenario).stream().findFirst().orElse("");
        for (Edit edit : edits) {
            replaceBy(edit.given());
            kept.add(edit.given());
        }
        for (Given option : later) {
            replaceBy(option);
            if (isIdentity(option)) { // each use belongs to the next node
                kept.stream().filter(SavedOptions::isIdentity).findFirst().ifPresent(kept::remove);
            }
        }
    }

    List<Given> kept() {
        return kept;
    }

    /// The kept and the new options as one command; empty if `--set` has replaced a saved fault, or one clock of a
    /// list.
    Optional<List<Given>> oneCommandWith(List<Given> typed) {
        List<Given> all = new ArrayList<>();
        kept.stream().filter(option -> !isIdentity(option)).forEach(all::add);
        all.addAll(typed);
        kept.stream().filter(SavedOptions::isIdentity).forEach(all::add);
        if (edits.stream().anyMatch(edit -> edit.fault().isPresent() && !kept.contains(edit.given()))) {
            return Optional.empty();
        }
        boolean hasSplitList = edits.stream().map(Edit::given).anyMatch(this::listsClocks)
                && all.stream().noneMatch(this::listsClocks);
        return hasSplitList ? withClocksAsList(all) : Optional.of(all);
    }

    /// A list also sets the number of nodes, so it has to stay a list when one of its clocks is replaced.
    private Optional<List<Given>> withClocksAsList(List<Given> options) {
        List<Given> uses = options.stream().filter(this::setsClocks).toList();
        List<String> clocks = uses.stream()
                .flatMap(use -> ClockInput.namedClocks(use, nodes).stream())
                .toList();
        Map<String, String> times = new LinkedHashMap<>();
        clocks.forEach(clock -> times.put(ClockInput.nodeOf(clock), clock.substring(clock.indexOf('=') + 1)));
        if (clocks.size() != nodes.size()
                || !times.keySet().containsAll(nodes)
                || clocks.stream().anyMatch(clock -> clock.contains(","))) {
            return Optional.empty();
        }
        List<Given> all = new ArrayList<>(options);
        all.removeAll(uses);
        all.addFirst(new Given(
                uses.getFirst().option(), nodes.stream().map(times::get).collect(Collectors.joining(","))));
        return Optional.of(all);
    }

    private void replaceBy(Given later) {
        List<Given> remaining = new ArrayList<>();
        for (Given earlier : kept) {
            if (setsClocks(earlier)) {
                withoutClocksOf(later, earlier).ifPresent(remaining::add);
            } else if (!replaces(later, earlier)) {
                remaining.add(earlier);
            }
        }
        kept = remaining;
    }

    /// Each clock is a subject of its own.
    private Optional<Given> withoutClocksOf(Given later, Given earlier) {
        List<String> clocks = ClockInput.namedClocks(earlier, nodes);
        List<String> others = clocks.stream()
                .filter(clock -> !sets(later, ClockInput.pathOf(ClockInput.nodeOf(clock))))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(others.equals(clocks) ? earlier : new Given(earlier.option(), String.join(",", others)));
    }

    private boolean replaces(Given later, Given earlier) {
        boolean mayRepeat = isIdentity(later)
                || ShortOption.named(later.option())
                        .filter(ShortOption::mayRepeat)
                        .isPresent();
        if (later.option().equals(earlier.option()) && !mayRepeat) {
            return !later.namesPath();
        }
        return edits.stream().filter(edit -> edit.given().equals(earlier)).allMatch(edit -> sets(later, edit.path()));
    }

    /// Whether the value at a path is a subject of an option.
    boolean sets(Given option, String path) {
        if (option.namesPath()) {
            return TreePath.contains(Edit.set(option.value()).path(), path);
        } else if (path.matches("nodes\\.[^.]+\\.count") && inputs.countsNodes(option)) {
            return true;
        } else if (setsClocks(option)) {
            return ClockInput.isList(option)
                    ? path.endsWith(".clock.offset")
                    : ClockInput.namedClocks(option, nodes).stream()
                            .map(ClockInput::nodeOf)
                            .map(ClockInput::pathOf)
                            .anyMatch(path::equals);
        }
        String group = option.value().contains("=") ? option.value().split("=", 2)[0] : largestGroup;
        return ShortOption.named(option.option())
                .map(known -> path.equals(known.path(group)))
                .orElseGet(() -> path.endsWith(".params." + option.option().substring("--".length())));
    }

    /// An algorithm may have a parameter with the name of the input for clocks.
    boolean setsClocks(Given option) {
        return inputs.setsClocks(option.option())
                && !inputs.setsParameter(option.option().substring("--".length()));
    }

    private boolean listsClocks(Given option) {
        return setsClocks(option) && ClockInput.isList(option);
    }

    private static boolean isIdentity(Given option) {
        return option.option().equals(InputOptions.IDENTITY);
    }
}
