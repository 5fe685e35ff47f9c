package dsim.scenarios.live;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.live.Input;
import dsim.live.Step;
import dsim.scenarios.run.BrokenRecordException;
import dsim.scenarios.run.JsonReader;
import java.lang.reflect.RecordComponent;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts the steps of a live run to JSON and back. An input has a member for each component of its record. */
final class StepJson {

    private static final String NODE = "node";
    private static final String AT = "at";
    private static final String INPUT = "input";
    private static final String CLOCK = "clock";
    private static final String DOES = "does";
    private static final ImmutableMap<String, Class<?>> INPUTS =
            Maps.uniqueIndex(Arrays.asList(Input.class.getPermittedSubclasses()), StepJson::name);

    private StepJson() {}

    private static String name(Class<?> input) {
        return Ascii.toLowerCase(input.getSimpleName());
    }

    /** Values of these types have the same name in all inputs. */
    private static String name(RecordComponent component) {
        Class<?> type = component.getType();
        if (type == ByteString.class) {
            return "hex";
        }
        return type == Address.class ? "peer" : component.getName().equals("reason") ? "why" : component.getName();
    }

    static ImmutableMap<String, Object> of(Step step) {
        ImmutableMap.Builder<String, Object> object = ImmutableMap.builder();
        object.put(NODE, step.node()).put(AT, step.atNanos());
        object.put(INPUT, name(step.input().getClass()));
        try {
            for (RecordComponent component : step.input().getClass().getRecordComponents()) {
                Object value = component.getAccessor().invoke(step.input());
                object.put(
                        name(component),
                        value instanceof ByteString bytes
                                ? bytes.toHex()
                                : value instanceof Enum<?> reason
                                        ? reason.name()
                                        : value instanceof Number ? value : value.toString());
            }
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
        step.clock().ifPresent(clock -> object.put(CLOCK, clock.toString()));
        return object.put(DOES, step.effects()).buildOrThrow();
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
            return address(text);
        } else if (type == ByteString.class) {
            try {
                return ByteString.ofHex(text);
            } catch (IllegalArgumentException e) {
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

    static Address address(String text) throws BrokenRecordException {
        try {
            return Address.parse(text);
        } catch (IllegalArgumentException e) {
            throw new BrokenRecordException(String.valueOf(e.getMessage()));
        }
    }

    private static Optional<Instant> clock(Map<?, ?> object) throws BrokenRecordException {
        if (!object.containsKey(CLOCK)) {
            return Optional.empty();
        }
        try {
            return Optional.of(Instant.parse(JsonReader.text(object, CLOCK)));
        } catch (DateTimeException e) {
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
