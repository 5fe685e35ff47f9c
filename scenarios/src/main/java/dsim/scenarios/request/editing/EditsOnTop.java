package dsim.scenarios.request.editing;

import com.google.common.collect.Streams;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Edit.Given;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.NodeNumbers;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Setting;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;

/// Keeps the meaning of typed clocks and identifiers when new options edit a saved scenario directly. That scenario
/// contains only their translations: offsets, and names of nodes.
final class EditsOnTop {

    private final Request request;
    private final Tree.Mapping before;
    private final List<Given> newOptions;
    private final SavedOptions saved;

    EditsOnTop(Request request, List<Given> newOptions) {
        this.request = request;
        this.before = request.unchanged().tree();
        this.newOptions = newOptions;
        this.saved = new SavedOptions(request, before, newOptions);
    }

    /// The saved options that must be read again: times of day depend on each other and on the delay, and a starter
    /// depends on the identifiers.
    List<Given> dependentOptions() {
        boolean doubtsAssumedDelay = newLatency().isEmpty()
                && ClockInput.hasShippedNetwork(request)
                && newOptions.stream().anyMatch(option -> option.option().equals("--min-delay"));
        boolean movesTimes = hasNewClock()
                || doubtsAssumedDelay
                || (hasTimesOfDay()
                        && newLatency().filter(ClockInput::isDuration).isPresent());
        InputOptions inputs = new InputOptions(before);
        return saved.kept().stream()
                .filter(option ->
                        saved.setsClocks(option) ? movesTimes : inputs.setsStarters(option.option()) && hasNewIds())
                .toList();
    }

    /// Warns if saved times of day meet a latency that varies. `varied` lists the values of `--vary`.
    void warnOfShiftedTimes(Request changed, List<String> varied) {
        boolean varies =
                newLatency().filter(latency -> !ClockInput.isDuration(latency)).isPresent()
                        || varied.stream().anyMatch(each -> each.startsWith(ClockInput.LATENCY + "="));
        if (varies && hasTimesOfDay() && changed.compiles()) {
            request.reader()
                    .warn(
                            "the clocks keep the offsets of the saved run, so a latency that varies shifts their readings away from your times of day");
        }
    }

    /// Throws a `UsageException` if new identifiers would let a saved fault hit another node.
    void refuseMisreadings(Request changed) {
        for (Edit edit : request.source().edits()) {
            boolean hitsOtherNode = hasNewIds()
                    && saved.kept().contains(edit.given())
                    && edit.fault().stream()
                            .flatMap(fault -> fault.nodes().stream())
                            .anyMatch(word -> !namesSameNode(word, changed.tree()));
            if (hitsOtherNode) {
                throw new UsageException("this change does not fit " + edit.given() + " of the saved run '"
                        + request.name() + "'. Give the scenario and all its options in one command");
            }
        }
    }

    /// Throws a `UsageException` if `--nodes` is invalid because a saved list gives the nodes.
    void refuseOtherSize(Grid grid) {
        Optional<Given> list = saved.kept().stream()
                .filter(new InputOptions(before)::countsNodes)
                .findFirst();
        for (Setting size : grid.settings()) {
            if (list.isPresent() && size.given().option().equals(ShortOption.NODES.flag())) {
                Request unsized = grid.request().keeping(edit -> !edit.given().equals(size.given()));
                if (unsized.compiles()
                        && !size.values().stream()
                                .allMatch(n -> unsized.with(size.edits(n)).compiles())) {
                    throw new UsageException(size.given() + " does not fit " + list.get() + " of the saved run '"
                            + request.name() + "'. To change the number of nodes, give another list with "
                            + list.get().option());
                }
            }
        }
    }

    private boolean namesSameNode(String word, Tree.Mapping after) {
        try {
            return NodeNumbers.name(word, before).equals(NodeNumbers.name(word, after));
        } catch (IllegalArgumentException _) {
            return false; // no node has this identifier any more
        }
    }

    private boolean hasTimesOfDay() {
        return saved.kept().stream()
                .filter(saved::setsClocks)
                .flatMap(use -> ClockInput.items(use).stream())
                .anyMatch(ClockInput::showsTimeOfDay);
    }

    private boolean hasNewClock() {
        return newOptions.stream().anyMatch(saved::setsClocks);
    }

    private boolean hasNewIds() {
        return newOptions.stream().anyMatch(option -> option.option().equals("--" + NodeNumbers.IDS))
                || request.edits().stream().anyMatch(edit -> edit.path().endsWith(".params." + NodeNumbers.IDS));
    }

    private Optional<String> newLatency() {
        return Streams.findLast(newOptions.stream().filter(option -> saved.sets(option, ClockInput.LATENCY)))
                .map(option -> option.namesPath()
                        ? request.tree().text("network", "latency").orElse("")
                        : option.value());
    }
}
