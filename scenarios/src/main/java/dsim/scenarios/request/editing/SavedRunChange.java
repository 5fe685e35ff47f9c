package dsim.scenarios.request.editing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Edit.Given;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.CoordinatorCrash;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.RecordSource;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.RunSource;
import dsim.scenarios.request.Setting;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.workspace.UsageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Applies new options to a saved run. It goes back to the scenario as it was before any option, and reads the saved
/// and the new options as one command.
///
/// That needs a record whose options still give its stored definition, and a command that is valid. Otherwise, the new
/// options are [edits on top][EditsOnTop] of the saved scenario.
public final class SavedRunChange {

    /// Adds the options of one command to a request that has the values of `--set` already.
    @FunctionalInterface
    public interface OptionReader {

        /// `mayVary` tells whether a sweep tries each of an option's values.
        Grid grid(Request request, List<Given> options, Predicate<Given> mayVary);
    }

    private final OptionReader reader;
    private final Request request;
    private final RecordSource record;
    private final List<Given> typed;
    private final boolean isSweep;

    /// The edits of this command's `--set`.
    private final List<Edit> newEdits;

    /// All options of this command, including `--set`.
    private final List<Given> newOptions;

    /// Prepares to apply the `typed` options to a request for a record, which has the values of `--set` already.
    public SavedRunChange(OptionReader reader, Request request, List<Given> typed, boolean isSweep) {
        this.reader = reader;
        this.request = request;
        this.record = (RecordSource) request.source();
        this.typed = typed;
        this.isSweep = isSweep;
        this.newEdits = request.edits().stream()
                .filter(edit -> edit.author() == Edit.Author.USER)
                .toList();
        this.newOptions = ImmutableList.copyOf(Iterables.concat(Lists.transform(newEdits, Edit::given), typed));
    }

    /// Returns the changed run. The argument lists the values of `--vary`.
    public Grid grid(List<String> varied) {
        EditsOnTop onTop = new EditsOnTop(request, newOptions);
        Optional<Grid> whole =
                newOptions.isEmpty() ? Optional.empty() : record.beforeOptions().flatMap(this::asOneCommand);
        Grid grid = whole.orElseGet(() -> edited(onTop));
        onTop.warnOfShiftedTimes(grid.request(), varied);
        return grid;
    }

    private Grid edited(EditsOnTop onTop) {
        List<Given> repeated = onTop.dependentOptions();
        Grid grid = read(request, ImmutableList.copyOf(Iterables.concat(repeated, typed)), repeated);
        onTop.refuseMisreadings(grid.request());
        onTop.refuseOtherSize(grid);
        return grid;
    }

    private Optional<Grid> asOneCommand(RecordSource original) {
        Request start = request.withSource(original).keeping(_ -> false);
        try {
            if (!givesStoredDefinition(start.unchanged().silent())) {
                return Optional.empty();
            }
            SavedOptions saved = new SavedOptions(request, start.tree(), newOptions);
            return saved.oneCommandWith(typed).flatMap(all -> {
                Request base = withSet(start, all).with(newEdits);
                return keepsIndexes(withSet(start.silent(), all)) && isUsable(read(base.silent(), all, saved.kept()))
                        ? Optional.of(read(base, all, saved.kept()))
                        : Optional.empty();
            });
        } catch (UsageException _) {
            return Optional.empty(); // if a new option is to blame, editing on top refuses it too
        }
    }

    private boolean givesStoredDefinition(Request start) {
        return new SavedOptions(request, start.tree(), List.of())
                .oneCommandWith(List.of())
                .flatMap(all -> reader.grid(
                                withSet(start, all).withEnd(record.cut().map(ValueTypes::text)), all, _ -> false)
                        .request()
                        .read()
                        .definition())
                .equals(Optional.of(record.definition()));
    }

    /// An index counts in the saved scenario, where a list of keys may have added requests, and the user's crash may
    /// have replaced the lab's crash.
    private boolean keepsIndexes(Request beforeLists) {
        boolean hasOtherRequests = beforeLists.tree().mappingsIn("workload").size()
                != request.unchanged().tree().mappingsIn("workload").size();
        boolean lacksFault = record.edits().stream().anyMatch(CoordinatorCrash::removesLabsCrash);
        return !(hasOtherRequests && editsEntryOf("workload")) && !(lacksFault && editsEntryOf("faults"));
    }

    private boolean editsEntryOf(String list) {
        return newEdits.stream().anyMatch(edit -> edit.path().matches(list + "[.\\[].*"));
    }

    /// A saved option must not undo a new `--set`, and no program may run that the user has not allowed.
    private boolean isUsable(Grid grid) {
        Request whole = grid.request();
        Scenario scenario = grid.varies() ? grid.common() : whole.valid().orThrow();
        boolean undoesNewEdit = whole.edits().stream()
                .filter(edit ->
                        !edit.given().namesPath() && whole.source().options().repeats(edit.given()))
                .anyMatch(saved -> newEdits.stream().anyMatch(edit -> saved.isWithin(edit.path())));
        return !undoesNewEdit && (record.scenario().hasPrograms() || !scenario.hasPrograms());
    }

    private static Request withSet(Request start, List<Given> options) {
        return start.with(options.stream()
                .filter(Given::namesPath)
                .map(option -> Edit.set(option.value()))
                .toList());
    }

    /// Reads all options, and lets the result tell the saved options from the new options.
    private Grid read(Request base, List<Given> all, List<Given> kept) {
        List<Given> repeated = new ArrayList<>(kept);
        record.edits().stream()
                .filter(edit -> edit.author() == Edit.Author.DSIM)
                .map(Edit::given)
                .forEach(repeated::add);
        repeated.removeAll(newOptions);
        List<Given> added = new ArrayList<>(all);
        kept.forEach(added::remove);
        Grid grid = reader.grid(marked(base, repeated, added), all, option -> isSweep && added.contains(option));
        // --vary may override a saved option, and the delay that typed clocks assume.
        ImmutableList<Setting> settings = grid.settings().stream()
                .filter(setting -> added.contains(setting.given())
                        && !ClockInput.isAssumedDelay(
                                setting.given(), setting.paths().getFirst()))
                .collect(ImmutableList.toImmutableList());
        settings.stream().filter(Setting::isVaried).map(Setting::given).forEach(added::remove);
        return new Grid(marked(grid.request(), repeated, added), settings);
    }

    private static Request marked(Request base, List<Given> repeated, List<Given> added) {
        return base.withSource(((RecordSource) base.source())
                .readWith(new RunSource.Options(List.copyOf(repeated), List.copyOf(added))));
    }
}
