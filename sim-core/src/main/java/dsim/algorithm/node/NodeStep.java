package dsim.algorithm.node;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.Observation;
import dsim.trace.Snapshot;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/// A node has finished a handler. Each handler emits a step, whether or not it has changed a field.
final class NodeStep implements Observation, Snapshot {

    /// Each digest covers this string for a step, so it is a stored format.
    private static final String IN_DIGEST = "step";

    private static final @Nullable Object[] UNREAD = {};

    final NodeActor<?> actor;

    /// Whether the handler was `onStart`.
    final boolean isFirst;

    /// The value of each shown field if it is immutable, and otherwise its text.
    private @Nullable Object[] values = UNREAD;

    private @Nullable Object[] valuesBefore = UNREAD;
    private boolean isCaptured;

    NodeStep(NodeActor<?> actor, boolean isFirst) {
        this.actor = actor;
        this.isFirst = isFirst;
    }

    /// Does nothing if the node has gone on since this step.
    @Override
    public void capture() {
        if (isCaptured || !equals(actor.latest)) {
            return;
        }
        isCaptured = true;
        List<Field> fields = actor.group.type().shownFields();
        values = new Object[fields.size()];
        for (int i = 0; i < values.length; i++) {
            Object value = FieldText.read(fields.get(i), actor.node());
            values[i] = switch (value) {
                case null -> null;
                case Integer _, Long _, Double _, Boolean _, String _, Address _, Enum<?> _ -> value;
                default -> text(value);
            };
        }
        valuesBefore = actor.seen;
        actor.seen = values;
    }

    @Override
    public boolean hasChanges() {
        capture();
        return !Arrays.equals(values, valuesBefore);
    }

    /// The values of the fields, in the order of their declaration. Mutable values are replaced by their texts.
    List<@Nullable Object> values() {
        capture();
        return Arrays.asList(values);
    }

    /// The texts of all fields by their names.
    ImmutableMap<String, String> fields() {
        return texts(_ -> true);
    }

    private ImmutableMap<String, String> texts(IntPredicate isWanted) {
        capture();
        ImmutableMap.Builder<String, String> texts = ImmutableMap.builder();
        for (int i = 0; i < values.length; i++) {
            if (isWanted.test(i)) {
                texts.put(actor.group.type().shownFields().get(i).getName(), text(values[i]));
            }
        }
        return texts.buildKeepingLast();
    }

    private String text(@Nullable Object value) {
        return FieldText.shortened(actor.group::nameOf).inOneLine(value);
    }

    /// Writes fields in one line, such as `parent=n2, heard=1`.
    static String line(Map<String, String> fields) {
        return Joiner.on(", ").withKeyValueSeparator('=').join(fields);
    }

    @Override
    public Object earlierSubject() {
        return IN_DIGEST;
    }

    /// The fields that this step has changed.
    @Override
    public String toString() {
        return line(texts(i -> i >= valuesBefore.length || !Objects.equals(values[i], valuesBefore[i])));
    }
}
