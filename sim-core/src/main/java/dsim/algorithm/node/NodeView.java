package dsim.algorithm.node;

import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Primitives;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.check.Property;
import dsim.document.Table;
import dsim.trace.Inspected;
import dsim.trace.TraceEvent;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Shows the events of a node as they happen: as sentences, and in the player.
final class NodeView {

    /// The player cuts a longer label.
    private static final int LABEL_MAX = 50;

    /// Up to this number of nodes, a label has room for two fields.
    private static final int FEW_NODES = 16;

    /// Above this number of nodes, a label shows only the id.
    private static final int MANY_NODES = 25;

    private NodeView() {}

    static Optional<String> sentence(TraceEvent event) {
        if (event.kind() != TraceEvent.Kind.OBSERVATION) {
            return Optional.empty();
        }
        String node = event.node().name();
        return switch (event.subject()) {
            case NodeStep step -> step.hasChanges() ? Optional.of(node + " has " + step) : Optional.empty();
            case Leadership.Leads _ -> Optional.of(node + " leads");
            case Leadership.Resigns _ -> Optional.of(node + " gives up the lead");
            case Property.Event fact -> Optional.of(node + " " + fact.narration());
            case Object other -> Optional.of(node + " reports " + Inspected.textOf(other));
        };
    }

    /// The first field with an address is an arrow, and the first enum is the colour.
    static Map<Address, Appearance> appearance(TraceEvent event) {
        if (!(event.subject() instanceof NodeStep step) || !(step.hasChanges() || step.isFirst)) {
            return ImmutableMap.of();
        }
        ImmutableMap<String, String> fields = step.fields();
        int id = step.actor.node().id();
        ImmutableMap<String, String> rows = ImmutableMap.<String, String>builder()
                .put("id()", String.valueOf(id))
                .putAll(fields)
                .buildOrThrow();
        Table table = Table.of("", "fields", rows.entrySet())
                .words("", "field", Map.Entry::getKey)
                .words("", "value", Map.Entry::getValue)
                .build();
        Appearance look = Appearance.of(label(id, fields, step.actor.group))
                .details(NodeStep.line(fields))
                .tables(List.of(table));
        for (Object value : step.values().reversed()) {
            look = switch (value) {
                case Address target -> look.pointer(step.actor.group.simulated(target));
                case Enum<?> state -> look.group(state.name());
                case null, default -> look;
            };
        }
        return ImmutableMap.of(event.node(), look);
    }

    /// The id and the first plain fields, such as `id 969, heard=1`. A field that does not fit is left out, not cut.
    private static String label(int id, Map<String, String> texts, NodeGroup group) {
        List<String> names = group.type().shownFields().stream()
                .filter(field -> isPlain(field.getType()))
                .map(Field::getName)
                .distinct()
                .limit(fieldsInLabel(group.nodes().size()))
                .toList();
        String label = "id " + id;
        for (String name : names) {
            String longer = label + ", " + name + "=" + texts.get(name);
            if (texts.containsKey(name) && longer.length() <= LABEL_MAX) {
                label = longer;
            }
        }
        return label;
    }

    private static int fieldsInLabel(int nodes) {
        if (nodes > MANY_NODES) {
            return 0;
        }
        return nodes > FEW_NODES ? 1 : 2;
    }

    /// The declared type decides, so that a label keeps its fields while their values change. An address is not plain,
    /// because an arrow shows it.
    private static boolean isPlain(Class<?> type) {
        return Primitives.unwrap(type).isPrimitive() || type.isEnum() || type == String.class;
    }
}
