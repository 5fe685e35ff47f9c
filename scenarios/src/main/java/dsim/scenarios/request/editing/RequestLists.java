package dsim.scenarios.request.editing;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.algorithms.lab.Input.Places;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.request.Setting;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the value of an input that sets a field of requests. In an exercise, the value may be a list of keys.
///
/// @param isExercise whether the nodes have the identifiers of an exercise
record RequestLists(Places.Requests places, Edit.Given given, boolean isExercise) {
    private static final int VALUES_MAX = 100;

    /// The requests of a list follow within this time, so that they come before the end of the lab.
    private static final long SPREAD_MILLIS = 10_000;

    private List<String> values() {
        if (!isExercise || !places.mayList() || !given.value().contains(",")) {
            return List.of(given.value());
        }
        List<String> values =
                Splitter.on(',').trimResults().splitToList(given.value().replaceFirst("^\\[(.*)]$", "$1"));
        checkArgument(!values.contains(""), "a value of the list is missing");
        checkArgument(ImmutableSet.copyOf(values).size() == values.size(), "a value is given twice");
        checkArgument(values.size() <= VALUES_MAX, "a list may have at most %s values", VALUES_MAX);
        return values;
    }

    private List<String> quoted() {
        return Lists.transform(values(), value -> FlowText.scalar(value, true));
    }

    /// Repeats requests for the further values of a list, at most a second apart. The repetitions of a saved run's list
    /// are removed. Empty if neither is needed.
    ///
    /// @param paths the fields that the input sets
    /// @param earlier the values that a saved run has recorded
    List<Setting> repeated(Tree.Mapping scenario, List<String> paths, List<String> earlier) {
        List<String> values = quoted();
        if (values.size() == 1 && earlier.size() <= 1) {
            return List.of();
        }
        long gapMillis = Math.min(1000, SPREAD_MILLIS / values.size());
        List<String> workload = new ArrayList<>();
        scenario.copy().mappingsIn("workload").forEach((index, request) -> {
            Optional<String> at = request.text("at");
            if (!paths.contains("workload[" + index + "]." + places.field())) {
                if (request.text(places.field()).filter(earlier::contains).isEmpty()) {
                    workload.add(FlowText.of(request));
                }
                return;
            }
            checkArgument(at.isPresent(), "a list needs requests that have a time 'at'");
            for (int i = 0; i < values.size(); i++) {
                NodeLists.put(request, places.field(), values.get(i));
                NodeLists.put(
                        request,
                        "at",
                        ValueTypes.text(ValueTypes.DURATION.parse(at.get()).plusMillis(i * gapMillis)));
                workload.add(FlowText.of(request));
            }
        });
        return List.of(Setting.of(given, "workload", workload.toString()));
    }

    /// Sets the first value, and records all values of an exercise for the lab's terms.
    ///
    /// @param groups the groups that have the exercise's identifiers
    List<Setting> settings(ImmutableList<String> paths, List<String> groups) {
        List<Setting> settings =
                new ArrayList<>(List.of(new Setting(given, paths, ImmutableList.of(quoted().getFirst()))));
        groups.forEach(group -> settings.add(
                Setting.of(given, "nodes." + group + ".params." + places.recordedIn(), quoted().toString())));
        return settings;
    }

    /// Throws an `IllegalArgumentException` if a key would be hashed as a word, although it looks like identifiers.
    void refuseDisguisedIdentifiers() {
        if (!places.mayList()) {
            return;
        }
        checkArgument(
                isExercise || !given.value().matches("[0-9]+(, ?[0-9]+)+"),
                "to look up several identifiers, give the identifiers of the nodes too, such as --ids 3,7,11");
        for (String value : values()) {
            checkArgument(
                    !(isExercise && value.matches("(?i)(k|key)[ _-]?[0-9]+|[0-9]+( +[0-9]+)+")),
                    "'%s' may be an identifier, or a word to hash. Write an identifier without letters, such as %s %s",
                    value,
                    given.option(),
                    value.replaceFirst("^\\D+", "").replaceAll(" +", ","));
        }
    }
}
