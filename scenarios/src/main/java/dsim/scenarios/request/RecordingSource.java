package dsim.scenarios.request;

import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.replay.Divergence;
import dsim.scenarios.replay.RecordingFile;
import dsim.scenarios.replay.SavedCode;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.ResolvedText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import dsim.trace.TraceSink;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// The recording of a live run. A changed run simulates its model.
public final class RecordingSource extends SavedSource {

    private final Supplier<RecordingFile> file;
    private final Supplier<RecordingFile.Model> model;

    RecordingSource(Workspace workspace, String argument, Path path, Consent consent) {
        super(workspace, argument, consent);
        this.file = once(() -> RecordingFile.open(workspace, path, consent));
        this.model = once(() -> announced(runnable().model()));
    }

    /// The model of a recording comes from its replay, which a command that only reads cannot do for Java files.
    private RecordingFile runnable() {
        if (!file.get().code().isEmpty() && consent.codeUse() != CodeUse.RUN) {
            throw workspace.refusal(
                    "dsim has to run the Java file of '" + argument()
                            + "' to find its scenario. If you trust that file, this prints the scenario:",
                    List.of("export", argument(), "--format", "scenario", Consent.OPTION));
        }
        return file.get();
    }

    private RecordingFile.Model announced(RecordingFile.Model built) {
        workspace.report("this is a model of "
                + (built.isCut() ? "the first " + RunText.time(built.live().virtualNanos()) + " of " : "")
                + "the live run; see 'explain " + argument() + "'");
        return built;
    }

    public RecordingFile.Model model() {
        return model.get();
    }

    /// Whether other processes have run some nodes, so that the live result covers only a part of the model.
    public boolean isPartial() {
        return file.get().header().plan().placement().isPresent();
    }

    @Override
    public String yaml() {
        SavedCode code = file.get().code();
        return withPaths(model().yaml(), tree -> code.withPathsToOriginals(tree, workspace.directory()));
    }

    @Override
    String export(Path directory) {
        SavedCode code = file.get().code();
        return withPaths(usable(() -> runnable().model().yaml()), tree -> code.forExport(tree, directory));
    }

    /// Changes the paths of the model's Java files. A model without such files keeps its layout.
    private String withPaths(String yaml, UnaryOperator<Tree.Mapping> change) {
        return file.get().code().isEmpty()
                ? yaml
                : ResolvedText.compact(change.apply(YamlText.mapping(yaml).orElseThrow()));
    }

    @Override
    public Scenario scenario() {
        return file.get().scenario();
    }

    @Override
    public boolean isLive() {
        return true;
    }

    @Override
    public Execution execute(TraceSink... sinks) {
        return usable(() -> {
            ReplayedRecording replay = file.get().replay(sinks);
            if (replay.isModified()) {
                throw new BrokenRecordException("the record was modified, and the run differs from it");
            }
            return new Execution(replay.result().run(), Divergence.of(replay));
        });
    }

    @Override
    public String definition() {
        return file.get().header().plan().definition();
    }
}
