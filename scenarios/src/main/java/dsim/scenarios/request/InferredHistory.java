package dsim.scenarios.request;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.ShippedScenarios;
import dsim.scenarios.replay.RecordedRun;
import dsim.scenarios.storage.EditHistory;
import dsim.scenarios.storage.FormerScenarios;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import dsim.scenarios.yaml.YamlText;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Works out the history of a record that does not store it, from the record's list of changes and the scenario that it
/// was made from.
final class InferredHistory {

    private InferredHistory() {}

    static EditHistory of(Workspace workspace, RecordedRun run) {
        ImmutableList<Edit> edits = edits(run);
        Scenario scenario = run.scenario();
        String file = scenario.name() + ".yaml";
        ShippedScenarios shipped = workspace.algorithms().scenarios();
        boolean isShipped = shipped.has(scenario.name());
        if (!scenario.hasPrograms()
                && (isShipped || Files.isRegularFile(workspace.directory().resolve(file)))) {
            ResourceLoader files = isShipped
                    ? new FormerScenarios(run.stored().origin().build(), shipped)
                    : workspace.inputs().loader(workspace.directory());
            ParseResult reading = new ScenarioReader(workspace.algorithms())
                    .read(
                            file,
                            files,
                            Overrides.none()
                                    .with(edits)
                                    .withSeed(scenario.seed().text()));
            ParseResult unmigrated = RecordedRun.readIn(
                    run.directory(), workspace, file, run.stored().definition());
            boolean isSame = Stream.of(run.reading(), unmigrated)
                    .map(ParseResult::definition)
                    .filter(Optional::isPresent)
                    .anyMatch(reading.definition()::equals);
            if (isSame) {
                Tree.Mapping original =
                        ScenarioReader.merged(file, files, Overrides.none()).orElseThrow();
                return new EditHistory(
                        withShortFaults(edits, original),
                        reading.draft().orElseThrow().text(),
                        Optional.empty());
            }
        }
        return new EditHistory(edits, run.reading().definition().orElseThrow(), Optional.empty());
    }

    /// dsim lists its own end after the added faults, so only an end before them is surely the user's end.
    private static ImmutableList<Edit> edits(RecordedRun run) {
        List<Edit> edits = new ArrayList<>();
        run.stored().changes().map(Changes::values).orElse(ImmutableMap.of()).forEach((path, value) -> {
            String setting = path + "=" + (value.equals(Changes.REMOVED) ? "" : value);
            boolean isUsersEnd = TreePath.contains("stop", path)
                    && edits.stream().noneMatch(edit -> edit.path().startsWith("faults["));
            if (run.record().plan().until().isEmpty() || !path.equals("stop.at")) {
                edits.add(isUsersEnd || RandomWindow.BOUNDS.contains(path) ? Edit.set(setting) : Edit.ofDsim(setting));
            }
        });
        return ImmutableList.copyOf(edits);
    }

    /// The faults came from short options if exactly these options would have given the recorded end.
    private static ImmutableList<Edit> withShortFaults(ImmutableList<Edit> edits, Tree.Mapping original) {
        ImmutableList<Edit> shortened = ImmutableList.copyOf(Lists.transform(edits, InferredHistory::shortened));
        List<String> ends =
                edits.stream().filter(RunLength::isSetBy).map(Edit::toString).toList();
        return RunLength.laterEnd(original, List.of(), shortened)
                        .filter(end -> ends.equals(List.of(end.toString())))
                        .isPresent()
                ? shortened
                : edits;
    }

    private static Edit shortened(Edit edit) {
        if (!edit.isWithin("faults")) {
            return edit;
        }
        return YamlText.mapping(edit.text())
                .flatMap(ShortFault::of)
                .map(fault -> new Edit(
                        Edit.Author.USER, new Edit.Given(fault.option().flag(), fault.text()), edit.toString()))
                .orElse(edit);
    }
}
