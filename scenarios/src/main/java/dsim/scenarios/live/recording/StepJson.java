package dsim.scenarios.live.recording;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectCause;
import dsim.live.Input;
import dsim.live.Step;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Converts the steps of a live run to JSON and back. An input has a member for each component of its record.
///
/// The lines of a recording contain these fields:
///
/// - the first line: `recording` (the version of the format, which is 3), `dsim` (the release), `build`, `revisions`,
///   `scenario`, `definition` (the scenario as `check --resolved` prints it), `nodes` (the addresses of the nodes),
///   `options`, [`changes`][ScenarioChanges], and `asPlanned` and `withNetwork` if they are true
/// - a step: `node`, `at` (nanoseconds since the start), `input`, `clock` (the time of day, if the actor has read it),
///   `does` (a description of what the actor did), [`observerClock`][ObserverClock] (if the observer has read it)
/// - the last line: `ended` (why the run ended), `at`, `steps`, `HostFindings`, `digest`, `sha256` (the hash of all
///   lines)
///
/// The other fields of a step depend on its `input`:
///
/// - `start`: The node starts.
/// - `accepted`: A peer connects. Each node numbers its connections from 1. Fields: `connection`, `peer`.
/// - `connected`: A connection that the node has opened is established. The field `local` contains the node's own
///   socket, by which a diagram recognizes the caller. Fields: `connection`, `local`.
/// - `bytes`: Bytes arrive on a connection. Fields: `connection`, `hex`.
/// - `message`: A message arrives. The field `hex` contains the encoded message. Fields: `connection`, `hex`.
/// - `dropped`: Bytes arrive that do not form a valid message. Fields: `connection`, `what`, `size`, `why`.
/// - `ended`: A connection ends. Fields: `connection`, `why`, and for a [DisconnectCause] also `cause` and `detail`,
///   and perhaps `retryAfter` in seconds.
/// - `packet`: A datagram arrives. Fields: `peer`, `hex`.
/// - `unsent`: A datagram could not be sent. Fields: `peer`, `why`.
/// - `timer`: A timer fires. Timers are numbered in the order in which the node sets them. Fields: `number`.
/// - `stored`: The node's storage answers. Fields: `hex`.
/// - `planned`: dsim carries out a part of the request or the fault with this position in the scenario, from 0. Fields:
///   `act`, `number`.
///
/// If a protocol transfers files, as BitTorrent does, the raw bytes would make the recording too large. So dsim writes
/// a step with the input `message` for each valid message, and with the input `dropped` for invalid bytes. For each
/// block of a file, the recording then contains only the length and the hash.
final class StepJson {

    private static final String NODE = "node";
    private static final String AT = "at";
    private static final String INPUT = "input";
    private static final String CLOCK = "clock";
    private static final String DOES = "does";
    private static final String CAUSE = "cause";
    private static final String DETAIL = "detail";
    private static final String RETRY_AFTER = "retryAfter";
    private static final ImmutableMap<String, Class<?>> INPUTS =
            Maps.uniqueIndex(Arrays.asList(Input.class.getPermittedSubclasses()), StepJson::name);

    private StepJson() {}

    private static String name(Class<?> input) {
        return Ascii.toLowerCase(input.getSimpleName());
    }

    /// Values of these types have the same name in all inputs.
    private static String name(RecordComponent component) {
        Class<?> type = component.getType();
        if (type == ByteString.class) {
            return "hex";
        }
        if (type == Address.class && !component.getName().equals("local")) {
            return "peer";
        }
        return component.getName().equals("reason") ? "why" : component.getName();
    }

    private static Object json(Object value) {
        if (value instanceof ByteString bytes) {
            return bytes.toHex();
        }
        if (value instanceof Enum<?> reason) {
            return reason.name();
        }
        return value instanceof Number ? value : value.toString();
    }

    static ImmutableMap<String, Object> of(Step step, Optional<DisconnectCause> cause) {
        ImmutableMap.Builder<String, Object> object = ImmutableMap.builder();
        object.put(NODE, step.node()).put(AT, step.atNanos());
        object.put(INPUT, name(step.input().getClass()));
        try {
            for (RecordComponent component : step.input().getClass().getRecordComponents()) {
                object.put(name(component), json(component.getAccessor().invoke(step.input())));
            }
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        cause.ifPresent(known -> putCause(object, known));
        step.clock().ifPresent(clock -> object.put(CLOCK, clock.toString()));
        return object.put(DOES, step.effects()).buildOrThrow();
    }

    private static void putCause(ImmutableMap.Builder<String, Object> object, DisconnectCause cause) {
        object.put(CAUSE, cause.kind().name()).put(DETAIL, cause.detail());
        if (!cause.retryAfter().isZero()) {
            object.put(RETRY_AFTER, cause.retryAfter().toSeconds());
        }
    }

    static Optional<DisconnectCause> cause(Map<?, ?> object) throws BrokenRecordException {
        if (!object.containsKey(CAUSE)) {
            return Optional.empty();
        }
        DisconnectCause.Kind kind = (DisconnectCause.Kind) value(object, CAUSE, DisconnectCause.Kind.class);
        long seconds = object.containsKey(RETRY_AFTER) ? JsonReader.number(object, RETRY_AFTER, Integer.MAX_VALUE) : 0;
        return Optional.of(new DisconnectCause(kind, JsonReader.text(object, DETAIL), Duration.ofSeconds(seconds)));
    }

    static Step read(Map<?, ?> object) throws BrokenRecordException {
        return new Step(
                JsonReader.text(object, NODE),
                JsonReader.number(object, AT, Long.MAX_VALUE),
                input(object),
                clock(object),
                effects(object));
    }

    private static Input input(Map<?, ?> object) throws BrokenRecordException {
        String name = JsonReader.text(object, INPUT);
        Class<?> type = INPUTS.get(name);
        if (type == null) {
            throw new BrokenRecordException("unknown input '" + name + "'");
        }
        List<Object> values = new ArrayList<>();
        for (RecordComponent component : type.getRecordComponents()) {
            values.add(value(object, name(component), component.getType()));
        }
        try {
            return (Input) type.getConstructors()[0].newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static Object value(Map<?, ?> object, String name, Class<?> type) throws BrokenRecordException {
        if (type == int.class) {
            return (int) JsonReader.number(object, name, Integer.MAX_VALUE);
        } else if (type == long.class) {
            return JsonReader.number(object, name, Long.MAX_VALUE);
        }
        String text = JsonReader.text(object, name);
        if (type == Address.class) {
            return LivePlan.recordedAddress(text);
        } else if (type == ByteString.class) {
            try {
                return ByteString.ofHex(text);
            } catch (IllegalArgumentException _) {
                throw new BrokenRecordException("'" + name + "' must be hexadecimal digits");
            }
        } else if (type == String.class) {
            return text;
        }
        return Arrays.stream(type.getEnumConstants())
                .filter(reason -> ((Enum<?>) reason).name().equals(text))
                .findFirst()
                .orElseThrow(() -> new BrokenRecordException(
                        "unknown " + (name.equals("why") ? "reason" : name) + " '" + text + "'"));
    }

    private static Optional<Instant> clock(Map<?, ?> object) throws BrokenRecordException {
        if (!object.containsKey(CLOCK)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Instant.parse(JsonReader.text(object, CLOCK)));
        } catch (DateTimeException _) {
            throw new BrokenRecordException("invalid time '" + JsonReader.text(object, CLOCK) + "'");
        }
    }

    private static ImmutableList<String> effects(Map<?, ?> object) throws BrokenRecordException {
        ImmutableList.Builder<String> effects = ImmutableList.builder();
        if (!(object.get(DOES) instanceof List<?> all)) {
            throw new BrokenRecordException("the list '" + DOES + "' is missing");
        }
        for (Object effect : all) {
            if (!(effect instanceof String line)) {
                throw new BrokenRecordException("the list '" + DOES + "' must contain strings only");
            }
            effects.add(line);
        }
        return effects.build();
    }
}
