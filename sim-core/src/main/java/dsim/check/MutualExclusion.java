package dsim.check;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// See [Property#mutualExclusion].
final class MutualExclusion extends SafetyCondition {

    private record Hold(String holder, Evidence evidence) {

        boolean isOf(Address node, String name) {
            return evidence.node().equals(node) && holder.equals(name);
        }
    }

    private final Map<String, Hold> byLock = new HashMap<>();
    private final Map<String, Hold> firstByLock = new HashMap<>();
    private final Set<String> passedOn = new HashSet<>();

    /// The locks that were held while time passed. Sections that take no time cannot overlap, with or without a lock.
    private final Set<String> heldForSomeTime = new HashSet<>();

    MutualExclusion() {
        super("acquisition");
    }

    @Override
    void judge(Evidence now) {
        if (now.event() instanceof Property.Acquired acquired) {
            count();
            Hold hold = byLock.computeIfAbsent(acquired.lock(), _ -> new Hold(acquired.holder(), now));
            if (!hold.isOf(now.node(), acquired.holder())) {
                contradict(hold.evidence, now, hold.evidence + " and still held it when " + now);
            } else if (!firstByLock.computeIfAbsent(acquired.lock(), _ -> hold).isOf(now.node(), acquired.holder())) {
                passedOn.add(acquired.lock());
                noteEvidence(acquired.lock());
            }
        } else if (now.event() instanceof Property.Released released) {
            Hold hold = byLock.get(released.lock());
            if (hold != null && hold.isOf(now.node(), released.holder())) {
                release(released.lock(), hold, now.atNanos());
            }
        }
    }

    @Override
    void onChange(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.CRASH) {
            ImmutableMap.copyOf(Maps.filterValues(
                            byLock, hold -> hold.evidence.node().equals(event.node())))
                    .forEach((lock, hold) -> release(lock, hold, event.timeNanos()));
        }
    }

    private void release(String lock, Hold hold, long nowNanos) {
        byLock.remove(lock);
        if (nowNanos > hold.evidence.atNanos()) {
            heldForSomeTime.add(lock);
            noteEvidence(lock);
        }
    }

    private void noteEvidence(String lock) {
        if (passedOn.contains(lock) && heldForSomeTime.contains(lock)) {
            compared();
        }
    }

    @Override
    String lack() {
        return passedOn.isEmpty()
                ? "no lock passed from one holder to another"
                : "each section took no virtual time, so no two could have overlapped";
    }

    @Override
    public String advice() {
        return passedOn.isEmpty()
                ? "Let two nodes or threads take the same lock, and make sure that both report it"
                : "Sleep for a moment inside the critical section";
    }
}
