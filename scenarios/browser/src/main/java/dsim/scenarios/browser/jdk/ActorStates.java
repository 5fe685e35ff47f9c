package dsim.scenarios.browser.jdk;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.scenarios.run.text.EventText;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The fields of the actors of a run. A page runs one scenario at a time.
public final class ActorStates implements TraceSink {

    /// The last actor of each node.
    static final Map<Address, Actor<?, ?>> CURRENT = new LinkedHashMap<>();

    /// An object without fields that can change.
    private static final String CONSTANT = "()";

    private static final int TEXT_MAX = 400;
    private static final int DEPTH_MAX = 4;

    private final Set<Address> down = new LinkedHashSet<>();

    /// The parts of the current actor so far. They are not repeated inside other parts that refer to them.
    private final List<Object> shown = new ArrayList<>();

    /// Begins with the next run.
    public ActorStates() {
        CURRENT.clear();
    }

    @Override
    public void on(TraceEvent event) {
        switch (event.kind()) {
            case START -> down.remove(event.node());
            case CRASH -> down.add(event.node());
            default -> {}
        }
    }

    /// The values of the fields by node and name; a node that is down has none.
    public ImmutableMap<String, ImmutableMap<String, String>> all() {
        ImmutableMap.Builder<String, ImmutableMap<String, String>> all = ImmutableMap.builder();
        CURRENT.forEach((node, actor) -> {
            shown.clear();
            all.put(node.host(), down.contains(node) ? ImmutableMap.of() : fields(actor, 0));
        });
        return all.buildKeepingLast();
    }

    private ImmutableMap<String, String> fields(Object value, int depth) {
        ImmutableMap.Builder<String, String> fields = ImmutableMap.builder();
        for (RecordComponent field : TypeTable.components(value.getClass())) {
            Object part = field.getAccessor().call(value);
            String text = shown.contains(part) ? CONSTANT : text(part, depth + 1);
            if (!text.equals(CONSTANT)) {
                fields.put(field.getName(), text);
            }
        }
        return fields.buildKeepingLast();
    }

    private String text(@Nullable Object value, int depth) {
        String text = complete(value, depth);
        return text.length() > TEXT_MAX ? text.substring(0, TEXT_MAX) + "…" : text;
    }

    private String complete(@Nullable Object value, int depth) {
        if (value == null) {
            return "none";
        } else if (depth > DEPTH_MAX) {
            return "…";
        } else if (value instanceof Optional<?> optional) {
            return text(optional.orElse(null), depth);
        } else if (value instanceof Collection<?> collection) {
            return list(collection.stream().map(each -> text(each, depth + 1)), depth);
        } else if (value instanceof Map<?, ?> map) {
            return list(
                    map.entrySet().stream()
                            .map(entry -> text(entry.getKey(), depth + 1) + ": " + text(entry.getValue(), depth + 1)),
                    depth);
        } else if (value instanceof Object[] array) {
            return text(Arrays.asList(array), depth);
        } else if (!(value instanceof Record || value instanceof Comparable) && TypeTable.contains(value.getClass())) {
            if (depth == 1) {
                shown.add(value);
            }
            ImmutableMap<String, String> fields = fields(value, depth);
            if (fields.size() <= 1) {
                return fields.isEmpty() ? CONSTANT : fields.values().asList().getFirst();
            }
            return list(fields.entrySet().stream().map(field -> field.getKey() + " " + field.getValue()), depth);
        }
        return EventText.readable(String.valueOf(value));
    }

    /// Joins the items of a list. Only a nested list gets brackets.
    private static String list(Stream<String> items, int depth) {
        String text = items.limit(TEXT_MAX).collect(Collectors.joining(", "));
        if (text.isEmpty()) {
            return "none";
        }
        return depth > 1 ? "(" + text + ")" : text;
    }
}
