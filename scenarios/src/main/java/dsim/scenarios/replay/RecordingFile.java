package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.LiveModel;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.recording.ObserverClock;
import dsim.scenarios.live.recording.RecordedScenario;
import dsim.scenarios.live.recording.Recording;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.workspace.Workspace;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The recording of a live run, of which only the first line has been read.
public record RecordingFile(Workspace workspace, Path path, Recording header, Scenario scenario, SavedCode code) {

    /// A scenario that imitates a live run.
    ///
    /// @param omitted sentences on what the scenario leaves out
    /// @param isCut whether the scenario has room only for the beginning of the live run
    /// @param live the result of the live run, as far as the scenario covers it
    public record Model(String yaml, ImmutableList<String> omitted, boolean isCut, RunResult live) {}

    public static RecordingFile open(Workspace workspace, Path path, Consent consent)
            throws BrokenRecordException, IOException {
        try (Reader text = reader(path)) {
            Recording header = Recording.read(text, workspace.build());
            SavedCode code = SavedCode.admit(workspace, path, header.plan().definition(), consent);
            return new RecordingFile(
                    workspace, path, header, ReplayedRecording.scenario(header, workspace.algorithms()), code);
        }
    }

    /// Invalid UTF-8 is replaced: a recording may be truncated inside a character.
    private static Reader reader(Path path) throws IOException {
        return new InputStreamReader(Files.newInputStream(path), StandardCharsets.UTF_8);
    }

    /// Replays all steps, without the observer of the live command.
    public ReplayedRecording replay(TraceSink... listeners) throws BrokenRecordException, IOException {
        return replay(new ObserverClock(() -> 0), () -> false, listeners);
    }

    ReplayedRecording replay(ObserverClock clock, BooleanSupplier isEnough, TraceSink... listeners)
            throws BrokenRecordException, IOException {
        try (Reader text = reader(path)) {
            return ReplayedRecording.of(text, workspace.algorithms(), workspace.build(), clock, isEnough, listeners);
        }
    }

    /// Replays the recording, and builds its model.
    ///
    /// @throws BrokenRecordException with the reason if there is no model
    public Model model() throws BrokenRecordException, IOException {
        Optional<RecordedMode<?, ?>> mode = RecordedMode.of(workspace, header);
        RecordedScenario model = new RecordedScenario(
                header, scenario, mode.isPresent() ? Optional.of(mode.get().model()) : Optional.empty());
        try {
            ReplayedRecording replay = replay(new ObserverClock(() -> 0), model::isFull, model);
            if (!replay.isIdentical()) {
                throw new BrokenRecordException("its replay differs: see 'replay " + path + "'");
            }
            LiveModel.Parts parts = model.parts(replay.result().run());
            String text = model.text(parts, replay.result().end().duration());
            ParseResult reading = new ScenarioReader(workspace.algorithms()).read("model.yaml", text);
            if (reading.scenario().isEmpty()) {
                throw new BrokenRecordException(reading.problems().getFirst().sentence());
            }
            return new Model(
                    text,
                    RecordedScenario.omitted(parts),
                    model.isFull(),
                    replay.result().run());
        } catch (IllegalArgumentException e) {
            throw new BrokenRecordException(String.valueOf(e.getMessage()));
        }
    }
}
