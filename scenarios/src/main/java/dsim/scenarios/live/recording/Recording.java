package dsim.scenarios.live.recording;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.live.plan.Placement;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.storage.Build;
import dsim.scenarios.storage.Origin;
import java.io.IOException;
import java.io.Reader;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// The header of the recording of a live run. A recording has one JSON object per line: the header, every step of every
/// node, and the end of the run. Without the last, the process died or the recording reached its limit.
///
/// @param origin the recording program
/// @param plan the run
/// @param addresses the addresses of the nodes by their names
/// @param options the options of the live mode that are no parameters of its algorithm, in YAML; empty before release
///     0.3.0
/// @param changes how the command has changed the scenario; none before release 0.10.0
public record Recording(
        Origin origin,
        LivePlan plan,
        ImmutableMap<String, Address> addresses,
        Optional<ImmutableMap<String, String>> options,
        ScenarioChanges changes) {

    private static final String FORMAT = "recording";
    private static final String AS_PLANNED = "asPlanned";
    private static final String ONLY = "only";
    private static final String OTHER_PROCESSES = "otherProcesses";
    private static final String PROCESS_BASE = "processBase";
    private static final String WITH_NETWORK = "withNetwork";

    /// The first characters of every recording.
    public static final String BEGINNING = "{\"recording\"";

    ImmutableMap<String, Object> json() {
        return ImmutableMap.<String, Object>builder()
                .putAll(origin.json(FORMAT))
                .put("scenario", plan.name())
                .put("definition", plan.definition())
                .put("nodes", Maps.transformValues(addresses, Address::toString))
                .put("options", options.orElse(ImmutableMap.of()))
                .put("changes", changes.json())
                .putAll(plan.isAsPlanned() ? ImmutableMap.of(AS_PLANNED, true) : ImmutableMap.of())
                .putAll(plan.hasNetwork() ? ImmutableMap.of(WITH_NETWORK, true) : ImmutableMap.of())
                .putAll(plan.placement()
                        .map(some -> ImmutableMap.<String, Object>of(
                                ONLY,
                                some.local().asList(),
                                OTHER_PROCESSES,
                                some.actorsKnow(),
                                PROCESS_BASE,
                                some.processBase()))
                        .orElse(ImmutableMap.of()))
                .buildOrThrow();
    }

    /// Reads the first line of a recording.
    public static Recording read(Reader text, Build reader) throws BrokenRecordException, IOException {
        return parse(new RecordLines(text).first(), reader);
    }

    private static Optional<ImmutableMap<String, String>> options(Map<?, ?> header) {
        return header.get("options") instanceof Map<?, ?> options
                ? Optional.of(options.entrySet().stream()
                        .collect(ImmutableMap.toImmutableMap(
                                option -> String.valueOf(option.getKey()),
                                option -> String.valueOf(option.getValue()))))
                : Optional.empty();
    }

    private static Optional<Placement> placement(Map<?, ?> header) throws BrokenRecordException {
        if (!header.containsKey(ONLY)) {
            return Optional.empty();
        }
        return Optional.of(new Placement(
                ImmutableSet.copyOf(ScenarioChanges.items(header, ONLY, String.class)),
                ImmutableMap.of(),
                Objects.equals(header.get(OTHER_PROCESSES), true),
                header.containsKey(PROCESS_BASE) ? JsonReader.number(header, PROCESS_BASE, Long.MAX_VALUE) : 0));
    }

    static Recording parse(Map<?, ?> object, Build reader) throws BrokenRecordException {
        Origin origin = Origin.parse(object, FORMAT);
        origin.requireReadableBy(reader);
        if (!(object.get("nodes") instanceof Map<?, ?> nodes)) {
            throw new BrokenRecordException("the object 'nodes' is missing");
        }
        ImmutableMap.Builder<String, Address> addresses = ImmutableMap.builder();
        for (Map.Entry<?, ?> node : nodes.entrySet()) {
            addresses.put(
                    node.getKey().toString(),
                    LivePlan.recordedAddress(node.getValue().toString()));
        }
        return new Recording(
                origin,
                new LivePlan(
                        JsonReader.text(object, "scenario"),
                        origin.definition(JsonReader.text(object, "definition")),
                        ImmutableMap.of(),
                        Objects.equals(object.get(AS_PLANNED), true),
                        Objects.equals(object.get(WITH_NETWORK), true),
                        placement(object)),
                addresses.buildOrThrow(),
                options(object),
                object.get("changes") instanceof Map<?, ?> changes
                        ? ScenarioChanges.parse(changes)
                        : ScenarioChanges.NONE);
    }
}
