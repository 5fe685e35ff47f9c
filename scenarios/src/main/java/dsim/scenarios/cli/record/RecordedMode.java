package dsim.scenarios.cli.record;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Algorithm;
import dsim.algorithm.LiveMode;
import dsim.algorithm.LiveModel;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.LiveRequest;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ModeOptions;
import dsim.scenarios.live.ObserverClock;
import dsim.scenarios.live.Recording;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.util.Optional;
import java.util.stream.Stream;

/** The command {@code live WORD} or {@code serve WORD} that made a recording. */
record RecordedMode<C extends Record, O extends Record>(Recording recording, LiveMode<C, ?, O> mode, C config) {

    /** The mode of a recording; empty for {@code live run}. The scenario of a mode has its word as name, and no fixed end. */
    static Optional<RecordedMode<?, ?>> of(Console console, Recording recording) {
        return recording.plan().read(console.algorithms(), ImmutableMap.of()).scenario().stream()
                .filter(scenario -> scenario.stop().at().isEmpty())
                .flatMap(scenario -> scenario.groups().stream())
                .flatMap(group ->
                        modes(recording, group.algorithm(), group.program().config()))
                .findFirst();
    }

    private static <C extends Record> Stream<RecordedMode<?, ?>> modes(
            Recording recording, Algorithm<C, ?, ?> algorithm, Object config) {
        return algorithm.liveModes().stream()
                .filter(mode -> mode.word().equals(recording.plan().name()))
                .map(mode ->
                        new RecordedMode<>(recording, mode, algorithm.config().cast(config)));
    }

    /** A new observer; empty if the recording lacks options that it needs, as those before 0.3.0 do. */
    Optional<LiveObserver> observer(ObserverClock clock) {
        Optional<ImmutableMap<String, String>> options = recording.options();
        if (options.isEmpty() && mode.options() != LiveMode.NoOptions.class) {
            return Optional.empty();
        }
        ImmutableMap.Builder<String, Tree> given = ImmutableMap.builder();
        options.orElse(ImmutableMap.of())
                .forEach((name, text) -> YamlText.read(Source.java(name, text), new Diagnostics())
                        .ifPresent(value -> given.put(name, value)));
        try {
            O further = ModeOptions.record(mode.options(), given.buildOrThrow());
            return Optional.of(mode.observer(new LiveRequest<>(config, further, clock)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the steps can be verified without it
        }
    }

    Optional<LiveModel> model() {
        return mode.model(config);
    }
}
