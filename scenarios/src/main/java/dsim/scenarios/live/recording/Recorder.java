package dsim.scenarios.live.recording;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.document.Numbers;
import dsim.live.Step;
import dsim.live.StepSink;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.live.judge.LiveResult;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.storage.Build;
import dsim.scenarios.storage.Origin;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;

/// Writes the recording of a live run. Each step is passed to the operating system before the next one, so the
/// recording survives a crash of this process. At its size limit the recording stops, and the run continues.
public final class Recorder implements StepSink, Closeable {

    private final Path file;
    private final long limitBytes;
    private final String fingerprint;
    private final OutputStream out;
    private final LineHash hash = new LineHash();
    private ImmutableMap<String, String> options = ImmutableMap.of();
    private ScenarioChanges changes = ScenarioChanges.NONE;
    private Optional<ObserverClock> clock = Optional.empty();
    private Consumer<String> onStop = _ -> {};
    private long bytes;
    private long steps;
    private boolean hasFailed;
    private Optional<String> stopped = Optional.empty();

    private Recorder(Path file, long limitBytes, String fingerprint) throws IOException {
        this.fingerprint = fingerprint;
        this.file = file;
        this.limitBytes = limitBytes;
        this.out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
    }

    /// Creates a recording.
    ///
    /// @param limitBytes the size limit of the file
    /// @param fingerprint identifies the build of this program
    /// @throws IOException if the file exists or cannot be written
    public static Recorder in(Path file, long limitBytes, String fingerprint) throws IOException {
        return new Recorder(file, limitBytes, fingerprint);
    }

    /// Sets who is told, with the reason, at the moment when recording stops before the end of the run.
    public void onStop(Consumer<String> listener) {
        onStop = listener;
        stopped.ifPresent(listener);
    }

    /// Writes the header.
    public void begin(String version, Scenario scenario, LivePlan plan, ImmutableMap<String, Address> addresses) {
        Recording recording = new Recording(
                Origin.of(new Build(version, fingerprint), scenario), plan, addresses, Optional.of(options), changes);
        write(JsonPrinter.line(recording.json()));
    }

    /// Sets the [options][Recording#options] and the changes for the header, before the run begins.
    public void describe(ImmutableMap<String, String> ofMode, ScenarioChanges ofScenario) {
        options = ofMode;
        changes = ofScenario;
    }

    /// Stores the readings of a clock with the steps.
    public void follow(ObserverClock ofObserver) {
        clock = Optional.of(ofObserver);
        ofObserver.beginRecording();
    }

    @Override
    public void on(Step step) {
        writeStep(StepJson.of(step, Optional.empty()));
    }

    @Override
    public void onEnded(Step step, DisconnectCause cause) {
        writeStep(StepJson.of(step, Optional.of(cause)));
    }

    private void writeStep(ImmutableMap<String, Object> step) {
        ImmutableMap<String, Object> readings =
                clock.map(ObserverClock::takeReadings).orElse(ImmutableMap.of());
        if (stopped.isEmpty()) {
            write(JsonPrinter.line(ImmutableMap.<String, Object>builder()
                    .putAll(step)
                    .putAll(readings)
                    .buildOrThrow()));
            steps += stopped.isEmpty() ? 1 : 0;
        }
    }

    /// Writes how the run ended.
    public void end(LiveResult result) {
        onStop = _ -> {}; // the report follows at once
        if (stopped.isEmpty()) {
            String last = JsonPrinter.line(ImmutableMap.of(
                    "ended",
                    result.end().reason().name(),
                    "ending",
                    result.ending().name(),
                    "at",
                    result.end().duration().toNanos(),
                    "steps",
                    steps,
                    "host",
                    result.findings().orElseThrow().json(),
                    "digest",
                    result.run().digest()));
            hash.add(last);
            write(hash.signed(last));
        }
    }

    private void write(String text) {
        byte[] line = (text + "\n").getBytes(StandardCharsets.UTF_8);
        if (bytes + line.length > limitBytes) {
            stop("the file reached its limit of " + limitBytes + " bytes");
            return;
        }
        try {
            out.write(line);
            bytes += line.length;
            hash.add(text);
        } catch (IOException e) {
            hasFailed = true;
            stop("the file could not be written: " + e.getMessage());
        }
    }

    private void stop(String why) {
        stopped = Optional.of(why);
        onStop.accept(why);
    }

    /// Whether the recording is incomplete because the file could not be written. Reaching the limit is no failure.
    public boolean hasFailed() {
        return hasFailed;
    }

    /// Whether the recording lacks the end of the run, because the file has reached its size limit.
    public boolean hasReachedLimit() {
        return stopped.isPresent() && !hasFailed;
    }

    /// Whether not even the header could be written. Such a file is removed.
    public boolean isLost() {
        return stopped.isPresent() && bytes == 0;
    }

    /// The result, as a sentence without a full stop.
    public String says() {
        return file.getFileName() + ", " + Numbers.counted(steps, "step")
                + stopped.map(why -> "; recording stopped: " + why).orElse("");
    }

    @Override
    public void close() throws IOException {
        out.close();
        if (bytes == 0) {
            Files.deleteIfExists(file); // it would block the next try
        }
    }
}
