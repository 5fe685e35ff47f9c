package dsim.scenarios.cli.record;

import dsim.algorithm.LiveModel;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ArgumentHints;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.LiveReplayRun;
import dsim.scenarios.live.RecordedScenario;
import dsim.scenarios.live.Recording;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** {@code export --format scenario}. */
public final class ScenarioExport {

    private ScenarioExport() {}

    /**
     * The scenario of a record, or a scenario that models a recorded live run.
     *
     * @param directory where the scenario will be saved
     * @throws UsageException with the reason if there is none
     */
    public static String of(Console console, String name, Path directory) throws IOException {
        Path file = console.directory().resolve(name);
        ArgumentHints.refuseScenario(console, name, file);
        boolean isLive = RecordingReplay.isRecording(file);
        try {
            return isLive ? model(console, name, file) : new RecordExport(console, Path.of(name)).text(directory);
        } catch (BrokenRecordException | IllegalArgumentException e) {
            throw new UsageException("'" + name + "' gives no scenario: " + e.getMessage());
        }
    }

    private static String model(Console console, String name, Path file) throws BrokenRecordException, IOException {
        Recording recording = RecordingReplay.header(console, file);
        Optional<LiveModel> model = RecordedMode.of(console, recording)
                .map(
                        mode -> mode.model()
                                .orElseThrow(
                                        () -> new IllegalArgumentException(
                                                "dsim has no model of the programs that '"
                                                        + mode.mode().word()
                                                        + "' talks to. It can simulate recordings of 'live bully', 'live arbitrage' and 'live run'")));
        RecordedScenario scenario =
                new RecordedScenario(recording, LiveReplayRun.scenario(recording, console.algorithms()), model);
        LiveReplayRun replay = RecordingReplay.run(console, file, scenario);
        if (!replay.isIdentical()) {
            throw new IllegalArgumentException("its replay differs: see 'replay " + name + "'");
        }
        String text = scenario.text(replay.result().end().duration());
        ParseResult reading = new ScenarioReader(console.algorithms()).read("model.yaml", text);
        if (reading.scenario().isEmpty()) {
            throw new IllegalArgumentException(reading.problems().get(0).sentence());
        }
        return text;
    }
}
