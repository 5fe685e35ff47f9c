package dsim.scenarios.request;

import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Divergence;
import dsim.scenarios.replay.RecordingFile;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.workspace.Workspace;
import dsim.trace.TraceSink;
import java.nio.file.Path;
import java.util.function.Supplier;

/** The recording of a live run. A changed run simulates its model. */
public final class RecordingSource extends SavedSource {

    private final Supplier<RecordingFile> file;
    private final Supplier<RecordingFile.Model> model;

    RecordingSource(Workspace workspace, String argument, Path path) {
        super(workspace, argument);
        this.file = once(() -> RecordingFile.open(workspace, path));
        this.model = once(() -> announced(file.get().model()));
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

    /** Whether other processes have run some nodes, so that the live result covers only a part of the model. */
    public boolean isPartial() {
        return file.get().header().plan().placement().isPresent();
    }

    @Override
    public String yaml() {
        return model().yaml();
    }

    @Override
    String export(Path directory) {
        return usable(() -> file.get().model().yaml());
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
