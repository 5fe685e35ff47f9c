package dsim.scenarios.cli.record;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dsim.algorithm.LiveObserver;
import dsim.document.Answer;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.SpaceTime;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.Percent;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.diagram.SpaceTimeRecorder;
import dsim.scenarios.live.LiveReplayRun;
import dsim.scenarios.live.LiveRunReport;
import dsim.scenarios.live.LiveSentences;
import dsim.scenarios.live.ObserverClock;
import dsim.scenarios.live.Recording;
import dsim.scenarios.live.RemoteSentences;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.stored.Correction;
import dsim.scenarios.stored.Origin;
import dsim.scenarios.workspace.CodeFingerprint;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;

/** Replays a recorded live run and prints the result. */
public final class RecordingReplay {

    private final Console console;
    private final ReportOptions files;
    private final NarrationOptions story;
    private final boolean narrates;

    /**
     * Creates a replay.
     *
     * @param files the files to which the report is also written
     * @param story says whether even the short form has the events, as the live command has printed them
     */
    public RecordingReplay(Console console, ReportOptions files, NarrationOptions story) {
        this.console = console;
        this.files = files;
        this.story = story;
        this.narrates = story.isAsked() || (!console.screen().isBrief() && !files.isJson());
    }

    /** Whether a file is the recording of a live run. Pipes are not, since they can be read only once. */
    public static boolean isRecording(Path file) {
        return RecordedRun.beginning(file).startsWith(Recording.BEGINNING);
    }

    /** Invalid UTF-8 is replaced: a recording may be truncated inside a character. */
    static LiveReplayRun run(Console console, Path file, TraceSink... listeners)
            throws BrokenRecordException, IOException {
        return run(console, file, new ObserverClock(console.clock()::read), listeners);
    }

    private static LiveReplayRun run(Console console, Path file, ObserverClock clock, TraceSink... listeners)
            throws BrokenRecordException, IOException {
        try (Reader text = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            return LiveReplayRun.of(
                    text, console.algorithms(), CodeFingerprint.of(console.algorithms()), clock, listeners);
        }
    }

    static Recording header(Console console, Path file) throws BrokenRecordException, IOException {
        try (Reader text = new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8)) {
            return Recording.read(text, CodeFingerprint.of(console.algorithms()));
        }
    }

    static Scenario scenario(Console console, Path file) throws BrokenRecordException, IOException {
        return LiveReplayRun.scenario(header(console, file), console.algorithms());
    }

    /** The recorded run, if the replay differs from it. */
    static Optional<Divergence> divergence(LiveReplayRun replay) {
        return replay.isIdentical()
                ? Optional.empty()
                : Optional.of(new Divergence(
                        replay.recording().origin(),
                        replay.digest().orElse(""),
                        Optional.empty(),
                        replay.result().run()));
    }

    /** Replays the recording. Returns the exit code. */
    public int replay(Path file) throws BrokenRecordException, IOException {
        try (Interruption interruption = new Interruption(console);
                HeldNarration narration = new HeldNarration(console)) {
            long begun = console.clock().read();
            Recording recording = header(console, file);
            SpaceTimeRecorder diagram = SpaceTimeRecorder.live();
            TraceSink drawn = files.hasPage() ? diagram.narrating(scenario(console, file)) : event -> {};
            Optional<RecordedMode<?, ?>> command = RecordedMode.of(console, recording);
            ObserverClock clock = new ObserverClock(console.clock()::read);
            LiveObserver observer =
                    command.flatMap(mode -> mode.observer(clock)).orElse(event -> {});
            TraceSink told = narrates
                    ? narration
                            .begin(scenario(console, file))
                            .following(story.nodes(scenario(console, file)))
                            .remarking(RemoteSentences.of(recording.plan(), scenario(console, file)))
                            .adding(new LiveSentences(recording.plan(), observer))
                            .listening(Maps.filterValues(recording.addresses(), address -> address.port() != 0))
                    : event -> {};

            LiveReplayRun replay = run(console, file, clock, drawn, observer, told, interruption);
            long wallMillis = Duration.ofNanos(console.clock().read() - begun).toMillis();
            Optional<Divergence> divergence = divergence(replay);
            if (divergence.isPresent()) {
                Document report = ReplayReport.of(replay, divergence.get());
                files.print(console, report);
                files.write(report);
                return ExitCode.DIVERGED;
            }
            Optional<SpaceTime> player = files.hasPage()
                    ? Optional.of(story.selectIn(
                            diagram.diagram(replay.result().run()),
                            replay.result().run().scenario()))
                    : Optional.empty();
            Document report;
            try (Percent percent = new Percent(console, "percent", 100)) {
                report = LiveRunReport.of(replay, command.map(any -> observer))
                        .document(wallMillis, player, percent.listener(interruption));
            }
            print(console.call().inSuggestionsOf(report).with(facts(replay)).with(answer(replay)), narration);
            return ExitCode.OK;
        } catch (RunStoppedException e) {
            console.report("interrupted: the replay is incomplete");
            return ExitCode.INTERRUPTED;
        }
    }

    /** Prints a title, the events and the report, as the live command does, and writes the requested files. */
    private void print(Document report, HeldNarration narration) throws IOException {
        if (narrates) {
            console.out().print(PlainText.escaped(report.title()) + "\n\n");
            narration.print();
        }
        // In JSON, suggested commands would replace a section with the key "next", such as Bitcoin's next block.
        Document data = report.withNext(ImmutableList.of());
        Document text = report.summary().isEmpty()
                ? report
                : ReplayReport.withVerdictOfRun(report, report.status(), report.summary());
        files.print(console, files.isJson() ? data : text);
        files.write(data);
    }

    private static Facts facts(LiveReplayRun replay) {
        ImmutableList.Builder<Facts.Fact> facts = ImmutableList.builder();
        Origin origin = replay.recording().origin();
        replay.brokenOff().ifPresent(where -> facts.add(Facts.fact("note", where)));
        facts.add(Facts.fact(
                "replay",
                "identical: " + Numbers.grouped(replay.steps()) + " steps with their recorded effects, by "
                        + RecordedRun.versions(origin)));
        String corrections = origin.corrections(replay.result().run().scenario()).stream()
                .filter(correction -> !correction.revision().changesEvents())
                .map(Correction::toString)
                .collect(Collectors.joining("; "));
        if (!corrections.isEmpty()) {
            facts.add(Facts.fact("corrected", corrections));
        }
        return new Facts("", "", facts.build());
    }

    private static Answer answer(LiveReplayRun replay) {
        return Answer.of(
                replay.brokenOff().isPresent()
                        ? "The recording is truncated; the replay of its " + Numbers.counted(replay.steps(), "step")
                                + " is identical."
                        : "The replay is identical: all " + Numbers.grouped(replay.steps())
                                + " steps have their recorded effects.");
    }
}
