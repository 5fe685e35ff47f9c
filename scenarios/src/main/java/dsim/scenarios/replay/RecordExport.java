package dsim.scenarios.replay;

import com.google.common.collect.Lists;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.nodes.ProgramPaths;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.RunPlan;
import dsim.scenarios.run.record.RunRecord;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.storage.Origin;
import dsim.scenarios.storage.StoredRecord;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.ResolvedText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Writes the scenario of a record as a file that gives the same run. The export runs nothing, and works without the
/// record's programs.
public final class RecordExport {

    private static final String FILE = "record.yaml";

    private final Workspace workspace;
    private final StoredRecord stored;
    private final RunPlan plan;
    private final String definition;

    /// The directory from which the paths of the programs start; empty if there are no programs, or if they were not
    /// found.
    private final Optional<Path> home;

    private final SavedCode code;
    private final StringBuilder notes = new StringBuilder();

    /// Reads a record.
    ///
    /// @throws BrokenRecordException if it is invalid, modified, or of a later release
    public RecordExport(Workspace workspace, Path given) throws BrokenRecordException {
        this.workspace = workspace;
        this.stored = RecordedRun.open(workspace, given);
        Origin origin = stored.origin();
        origin.requireReadableBy(workspace.build());
        this.plan = RunRecord.parse(stored.text()).plan();
        if (stored.isModified()) {
            throw new BrokenRecordException("the record was modified");
        }
        this.definition = origin.definition(plan.definition());
        this.code = SavedCode.find(workspace, given, definition);
        code.admitTo(workspace, CodeUse.READ);
        this.home = origin.programs().isEmpty()
                ? Optional.empty()
                : RecordedRun.directoryOfPrograms(workspace, given, FILE, definition, origin);
    }

    /// The text of the scenario, for a file in a directory.
    public String text(Path directory) throws BrokenRecordException {
        Tree.Mapping whole = YamlText.mapping(definition)
                .orElseThrow(() -> new BrokenRecordException("its definition is not a scenario"));
        whole.remove("scenario"); // the new file gives the name
        for (String key : Changes.PROSE) {
            if (stored.changes().filter(changes -> changes.outdates(key)).isPresent()) {
                whole.remove(key);
            }
        }
        Tree.Mapping scenario = plan.until().map(end -> until(end, whole)).orElse(whole);
        if (home.isPresent()) {
            ProgramPaths.map(scenario, path -> seenFrom(directory, home.get().resolve(path)));
        } else if (stored.origin().programs().isPresent()) {
            note("a record does not contain its programs: let each 'folder' in the scenario say where they are");
        }
        if (!code.isComplete()) {
            note("the Java file that has run is missing or has changed: let 'run' in the scenario say where it is");
        }
        return notes + ResolvedText.compact(code.forExport(scenario, directory));
    }

    public static String seenFrom(Path directory, Path target) {
        String path = directory
                .toAbsolutePath()
                .normalize()
                .relativize(target.normalize())
                .toString();
        return path.isEmpty() ? "." : path.replace(File.separatorChar, '/');
    }

    /// Does to a scenario what `--until` has done to the run. A file cannot say this if random faults or requests span
    /// that time.
    private Tree.Mapping until(Duration end, Tree.Mapping whole) {
        String time = ValueTypes.text(end);
        Tree.Mapping shorter = whole.copy();
        if (shorter.value("stop").orElse(null) instanceof Tree.Mapping stop) {
            stop.entries().keySet().retainAll(List.of("max-events"));
            stop.put("at", stop.place(), ScenarioDraft.value(time));
        }
        for (String key : List.of("faults", "workload")) {
            if (shorter.value(key).orElse(null) instanceof Tree.Listing entries) {
                entries.items().removeIf(entry -> isAfter(end, entry));
            }
        }
        Optional<List<?>> recorded = compile(whole).map(scenario -> schedule(scenario.until(end)));
        if (recorded.isPresent() && recorded.equals(compile(shorter).map(RecordExport::schedule))) {
            return shorter;
        }
        note("to stop where the recorded run has stopped, run this scenario with --until " + time);
        return whole;
    }

    private static boolean isAfter(Duration end, Tree entry) {
        return entry instanceof Tree.Mapping planned
                && planned.value("at")
                        .flatMap(at -> ValueTypes.DURATION.read(at, Scope.ofCommandLine(new Diagnostics())))
                        .filter(at -> at.compareTo(end) > 0)
                        .isPresent();
    }

    /// The faults and requests of a scenario, in a form that can be compared.
    private static List<?> schedule(Scenario written) {
        Scenario drawn = written.withDrawnFaults().withDrawnRequests();
        return List.of(
                Lists.transform(drawn.faults().entries(), fault -> List.of(fault.at(), fault.lasting(), fault.text())),
                Lists.transform(
                        drawn.workload(), request -> List.of(request.at(), request.nodes(), request.message())));
    }

    private Optional<Scenario> compile(Tree.Mapping scenario) {
        return RecordedRun.readIn(home.orElse(workspace.directory()), workspace, FILE, ResolvedText.of(scenario))
                .scenario();
    }

    /// Tells something both to the user and to later readers of the file.
    private void note(String sentence) {
        workspace.report(sentence);
        notes.append("# Note: ").append(sentence).append('\n');
    }
}
