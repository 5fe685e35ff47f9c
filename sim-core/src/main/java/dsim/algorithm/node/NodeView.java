package dsim.algorithm.node;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.check.Property;
import dsim.document.Table;
import dsim.trace.Inspected;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Shows the events of a node as they happen: as sentences, and in the player.
final class NodeView {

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
        if (!(event.subject() instanceof NodeStep step) || !step.hasChanges()) {
            return ImmutableMap.of();
        }
        ImmutableMap<String, String> fields = step.fields();
        Table table = Table.of("", "fields", fields.entrySet())
                .words("", "field", Map.Entry::getKey)
                .words("", "value", Map.Entry::getValue)
                .build();
        Appearance look = Appearance.of(NodeStep.line(fields)).tables(List.of(table));
        for (Object value : step.values().reversed()) {
            look = switch (value) {
                case Address target -> look.pointer(step.actor.group.simulated(target));
                case Enum<?> state -> look.group(state.name());
                case null, default -> look;
            };
        }
        return ImmutableMap.of(event.node(), look);
    }
}
