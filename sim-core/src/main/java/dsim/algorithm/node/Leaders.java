package dsim.algorithm.node;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.RoleTracker;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The running nodes that have called `lead()`, and have not resigned since.
final class Leaders implements RoleTracker, StateSink {

    /// The event with which each of them has begun to lead.
    private final Map<Address, TraceEvent> leaders = new LinkedHashMap<>();

    private long promotions;

    /// Hosts ask for the holders after each step, and all nodes of a faulty algorithm may lead.
    private @Nullable ImmutableList<Address> holders;

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Leadership.Leads) {
            leaders.putIfAbsent(event.node(), event.copy());
            promotions++;
            holders = null;
        } else if (event.subject() instanceof Leadership.Resigns || event.kind() == TraceEvent.Kind.CRASH) {
            leaders.remove(event.node());
            holders = null;
        }
    }

    @Override
    public ImmutableList<Address> holders() {
        if (holders == null) {
            holders = ImmutableList.copyOf(leaders.keySet());
        }
        return holders;
    }

    Condition exactlyOne() {
        return between(1, 1);
    }

    Condition atMostOne() {
        return between(0, 1).judging("leader", () -> promotions);
    }

    private Condition between(int least, int most) {
        return Condition.reading(
                        this,
                        _ -> least <= leaders.size() && leaders.size() <= most,
                        _ -> explanation(),
                        _ -> leaders.keySet().stream().findFirst())
                .involving(() -> leaders.keySet().stream().limit(2).toList())
                .quoting(() -> leaders.values().stream().limit(2).toList());
    }

    private String explanation() {
        ImmutableList<Address> all = holders();
        return switch (all.size()) {
            case 0 -> "no running node leads";
            case 1 -> all.getFirst().name() + " leads";
            case 2 -> all.getFirst().name() + " and " + all.getLast().name() + " both lead";
            default ->
                Numbers.counted(all.size(), "node") + " lead, among them "
                        + all.getFirst().name() + " and " + all.get(1).name();
        };
    }
}
