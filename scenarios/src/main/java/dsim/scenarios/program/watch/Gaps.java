package dsim.scenarios.program.watch;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.scenarios.program.Gap;
import dsim.scenarios.program.WatchRule;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Collects the [gaps][Gap] of a run. For each node, it keeps only the first gap with the same advice.
public final class Gaps {

    private record Sort(Address node, Doubt.Kind kind, Set<Basis> about, String advice) {}

    private record Lock(String node, String name) {}

    private final Map<Sort, Doubt> gaps = new LinkedHashMap<>();
    private final Map<String, Doubt> untilRestart = new LinkedHashMap<>();
    private final Set<Lock> acquired = new HashSet<>();
    private final Set<Lock> released = new LinkedHashSet<>();

    public void add(Doubt gap) {
        gaps.putIfAbsent(new Sort(gap.node(), gap.kind(), gap.about(), gap.advice()), gap);
    }

    /// Adds a gap that closes if its node starts again.
    void addUntilRestart(Doubt gap) {
        untilRestart.put(gap.node().host(), gap);
    }

    void onStart(String node) {
        untilRestart.remove(node);
    }

    void onAcquire(String node, String lock) {
        acquired.add(new Lock(node, lock));
    }

    /// Programs often release a lock twice. That is only a gap if the node never reports that it holds the lock.
    void onRelease(String node, String lock) {
        released.add(new Lock(node, lock));
    }

    /// The gaps of the finished run.
    public ImmutableList<Doubt> all() {
        untilRestart.values().forEach(this::add);
        for (Lock lock : Sets.difference(released, acquired)) {
            add(Gap.of(
                    lock.node,
                    Doubt.Kind.MISSING,
                    ImmutableSet.of(WatchRule.Key.ACQUIRE),
                    "released " + lock.name + ", but never reported that it had acquired that lock",
                    "Let the rules with 'acquire' and 'release' match the two ends of each critical section"));
        }
        return ImmutableList.copyOf(gaps.values());
    }
}
