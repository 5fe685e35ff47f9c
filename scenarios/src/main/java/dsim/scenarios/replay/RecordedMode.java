package dsim.scenarios.replay;

import com.google.common.collect.ImmutableMap;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.LiveMode;
import dsim.algorithm.LiveModeDefinition;
import dsim.algorithm.LiveModel;
import dsim.algorithm.LiveObserver;
import dsim.algorithm.LiveRequest;
import dsim.scenarios.live.recording.ObserverClock;
import dsim.scenarios.live.recording.Recording;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.YamlText;
import java.util.Optional;
import java.util.stream.Stream;

/// The command `live WORD` or `serve WORD` that made a recording.
public record RecordedMode<C extends Record, O extends Record>(
        Recording recording, LiveModeDefinition<C, ?, O> mode, C config) {

    /// The mode of a recording; empty for `live run`. The scenario of a mode has its word as name, and no fixed end.
    public static Optional<RecordedMode<?, ?>> of(Workspace workspace, Recording recording) {
        return recording.plan().read(workspace.algorithms(), ImmutableMap.of()).scenario().stream()
                .filter(scenario -> scenario.stop().at().isEmpty())
                .flatMap(scenario -> scenario.groups().stream())
                .flatMap(group ->
                        modes(recording, group.algorithm(), group.program().config()))
                .findFirst();
    }

    private static <C extends Record> Stream<RecordedMode<?, ?>> modes(
            Recording recording, AlgorithmDefinition<C, ?, ?> algorithm, Object config) {
        return algorithm.liveModes().stream()
                .filter(mode -> mode.word().equals(recording.plan().name()))
                .map(mode ->
                        new RecordedMode<>(recording, mode, algorithm.config().cast(config)));
    }

    /// A new observer; empty if the recording lacks options that it needs, as those before 0.3.0 do.
    Optional<LiveObserver> observer(ObserverClock clock) {
        Optional<ImmutableMap<String, String>> options = recording.options();
        if (options.isEmpty() && mode.options() != LiveMode.NoOptions.class) {
            return Optional.empty();
        }
        ConfigSchema<O> schema = ConfigSchema.of(mode.options());
        Tree.Mapping given = new Tree.Mapping(SourceRange.beginningOf(Source.commandLine("")));
        options.orElse(ImmutableMap.of())
                .forEach((name, text) -> YamlText.read(Source.java(name, text), new Diagnostics())
                        .ifPresent(value -> given.put(name, given.place(), value)));
        try {
            return new Parameters(schema.parameters())
                    .read(given, Scope.ofCommandLine(new Diagnostics()))
                    .map(values -> mode.observer(new LiveRequest<>(config, schema.make(values), clock)));
        } catch (IllegalArgumentException _) {
            return Optional.empty(); // the steps can be verified without it
        }
    }

    LiveModel model() throws BrokenRecordException {
        return mode.model(config)
                .orElseThrow(() -> new BrokenRecordException("dsim has no model of the programs that '" + mode.word()
                        + "' talks to. It can simulate recordings of 'live bully', 'live arbitrage' and 'live run'"));
    }
}
