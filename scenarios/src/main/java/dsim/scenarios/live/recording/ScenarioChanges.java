package dsim.scenarios.live.recording;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.document.Facts.Fact;
import dsim.document.Value;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.RemovedChecks;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.storage.EditHistory;
import java.util.List;
import java.util.Map;

/// How `live run` has changed the user's scenario. The first line of a recording stores the changes for the report of
/// the replay.
///
/// @param overrides the values that override the scenario file, as strings
/// @param edits the edits that have given these values; empty in a recording that is older than this field
/// @param unchecked the checks that were removed because they wait for a fault which the run leaves out
/// @param setAside the checks that were removed because they hold only for the scenario as written
public record ScenarioChanges(
        ImmutableList<Fact> overrides,
        ImmutableList<Edit> edits,
        ImmutableList<String> unchecked,
        RemovedChecks setAside) {

    public static final ScenarioChanges NONE =
            new ScenarioChanges(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), RemovedChecks.NONE);

    ImmutableMap<String, Object> json() {
        return ImmutableMap.of(
                "overrides",
                Lists.transform(overrides, ScenarioChanges::json),
                "edits",
                EditHistory.json(edits),
                "unchecked",
                unchecked,
                "setAside",
                setAside.checks().asList(),
                "shipped",
                setAside.isShipped());
    }

    private static ImmutableMap<String, String> json(Fact override) {
        return ImmutableMap.of(
                "key", override.key(), "label", override.label(), "value", ((Value.Text) override.value()).text());
    }

    static ScenarioChanges parse(Map<?, ?> json) throws BrokenRecordException {
        ImmutableList.Builder<Fact> overrides = ImmutableList.builder();
        for (Map<?, ?> each : items(json, "overrides", Map.class)) {
            overrides.add(new Fact(
                    JsonReader.text(each, "key"), JsonReader.text(each, "label"), JsonReader.text(each, "value")));
        }
        return new ScenarioChanges(
                overrides.build(),
                EditHistory.editsIn(json),
                items(json, "unchecked", String.class),
                new RemovedChecks(
                        ImmutableSet.copyOf(items(json, "setAside", String.class)),
                        Boolean.TRUE.equals(json.get("shipped"))));
    }

    static <T> ImmutableList<T> items(Map<?, ?> json, String name, Class<T> type) throws BrokenRecordException {
        if (json.get(name) instanceof List<?> items && items.stream().allMatch(type::isInstance)) {
            return ImmutableList.copyOf(Iterables.filter(items, type));
        }
        throw new BrokenRecordException("the list '" + name + "' is missing or invalid");
    }
}
