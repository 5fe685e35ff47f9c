package dsim.check;

import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/** See {@link Property#mutualExclusion}. */
final class MutualExclusion extends SafetyCondition {

    private record Hold(String holder, Evidence evidence) {

        boolean isOf(Address node, String name) {
            return evidence.node().equals(node) && holder.equals(name);
        }
    }

    private final Map<String, Hold> byLock = new HashMap<>();

    MutualExclusion() {
        super("acquisition");
    }

    @Override
    void judge(TraceEvent event) {
        if (event.subject() instanceof Property.Acquired acquired) {
            count();
            Evidence now = new Evidence(event, acquired);
            Hold hold = byLock.computeIfAbsent(acquired.lock(), lock -> new Hold(acquired.holder(), now));
            if (!hold.isOf(event.node(), acquired.holder())) {
                contradict(hold.evidence, now, hold.evidence + " and still held it when " + now);
            }
        } else if (event.subject() instanceof Property.Released released) {
            Hold hold = byLock.get(released.lock());
            if (hold != null && hold.isOf(event.node(), released.holder())) {
                byLock.remove(released.lock());
            }
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            byLock.values().removeIf(hold -> hold.evidence.node().equals(event.node()));
        }
    }
}
