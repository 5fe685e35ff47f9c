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
    private final Map<String, Hold> firstByLock = new HashMap<>();

    MutualExclusion() {
        super("acquisition", "no lock passed from one holder to another");
    }

    @Override
    void judge(Evidence now) {
        if (now.event() instanceof Property.Acquired acquired) {
            count();
            Hold hold = byLock.computeIfAbsent(acquired.lock(), lock -> new Hold(acquired.holder(), now));
            if (!hold.isOf(now.node(), acquired.holder())) {
                contradict(hold.evidence, now, hold.evidence + " and still held it when " + now);
            } else if (!firstByLock
                    .computeIfAbsent(acquired.lock(), lock -> hold)
                    .isOf(now.node(), acquired.holder())) {
                compared();
            }
        } else if (now.event() instanceof Property.Released released) {
            Hold hold = byLock.get(released.lock());
            if (hold != null && hold.isOf(now.node(), released.holder())) {
                byLock.remove(released.lock());
            }
        }
    }

    @Override
    void onChange(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            byLock.values().removeIf(hold -> hold.evidence.node().equals(event.node()));
        }
    }
}
