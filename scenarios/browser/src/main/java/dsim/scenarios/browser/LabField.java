package dsim.scenarios.browser;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Input.Places;
import dsim.reports.table.CleanTable;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.request.editing.ScenarioOptions;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.FlowText;
import java.util.List;

/// The field of a page for an input of a lab.
record LabField(Input input) {

    /// The fields of a lab or of one of its further exercises, as `dsim run NAME --help` lists them.
    static List<LabField> of(String scenario, ScenarioOptions options) {
        return Labs.withScenario(scenario).or(() -> Labs.withExercise(scenario)).stream()
                .flatMap(lab -> lab.inputs().stream())
                .filter(input ->
                        ShortOption.named(input.option()).isPresent() || options.has(input.option(), input.example()))
                .map(LabField::new)
                .toList();
    }

    private boolean mayRepeat() {
        return input.mayRepeat()
                || ShortOption.named(input.option())
                        .filter(ShortOption::mayRepeat)
                        .isPresent();
    }

    private boolean mayCountNodes() {
        return input.option().equals(ShortOption.NODES.flag())
                || input.places() instanceof Places.OfEachNode
                || input.places() instanceof Places.Processes;
    }

    /// The uses of the option that a text in this field stands for. Semicolons separate them, if there may be several.
    List<Edit.Given> uses(String text, Workspace workspace) {
        if (input.places() instanceof Places.Table table) {
            return List.of(new Edit.Given(input.option(), inline(table, text, workspace)));
        }
        List<String> values =
                mayRepeat() ? Splitter.on(';').trimResults().omitEmptyStrings().splitToList(text) : List.of(text);
        if (input.places() instanceof Places.Clocks && values.stream().noneMatch(value -> value.contains("="))) {
            return List.of(new Edit.Given(input.option(), String.join(",", values))); // one list has all clocks
        }
        return values.stream()
                .map(value -> new Edit.Given(input.option(), value))
                .toList();
    }

    /// A pasted table is read as a file is. Its rows then take the place of the file's name.
    private String inline(Places.Table places, String text, Workspace workspace) {
        try {
            CleanTable table = places.reader().apply(text.replace('\r', '\n'));
            if (!table.isPlain()) {
                workspace.report("read " + table.summary());
            }
            return FlowText.scalar(table.text(), true);
        } catch (IllegalArgumentException e) {
            throw new UsageException(input.option() + ": " + e.getMessage());
        }
    }

    /// The field for the script `fields.js`.
    ImmutableMap<String, Object> json() {
        return ImmutableMap.of(
                "option", input.option(),
                "example", input.example(),
                "meaning", input.meaning(),
                "isTable", input.places() instanceof Places.Table,
                "mayRepeat", mayRepeat(),
                "mayCountNodes", mayCountNodes(),
                "isFault",
                        ShortOption.named(input.option())
                                .filter(ShortOption::isFault)
                                .isPresent());
    }
}
