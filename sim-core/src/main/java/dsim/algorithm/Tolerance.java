package dsim.algorithm;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.fault.FaultKind;
import java.time.Duration;
import java.util.Optional;

/// The faults that an algorithm promises to survive. A storm keeps to them, unless the user names kinds of faults:
///
/// ```java
/// Tolerance.of(CRASH, LOSS, DUPLICATE).forCheck("at-most-one-leader", CRASH, DUPLICATE)
/// ```
///
/// @param kinds the tolerated kinds of faults. Each fault is assumed to end, so `CRASH` includes the restart
/// @param ofChecks the kinds that single checks or metrics tolerate instead, by their names in scenarios
/// @param downAtOnce how many of the algorithm's nodes may be down at the same time
/// @param repair how long the other nodes need to adapt to a crash or a restart. A crashed node has to stay down this
///     long, and then still counts as down for the same time
/// @param timeout if present, pauses and delays are tolerated only while answers arrive within this time
public record Tolerance(
        ImmutableSet<FaultKind> kinds,
        ImmutableMap<String, ImmutableSet<FaultKind>> ofChecks,
        int downAtOnce,
        Duration repair,
        Optional<Duration> timeout) {

    /// The tolerance of an algorithm that assumes nothing. This is the default.
    public static final Tolerance ALL = of(FaultKind.values());

    /// Tolerates these kinds of faults, on any number of nodes.
    public static Tolerance of(FaultKind... kinds) {
        return new Tolerance(
                ImmutableSet.copyOf(kinds), ImmutableMap.of(), Integer.MAX_VALUE, Duration.ZERO, Optional.empty());
    }

    /// Returns this tolerance with other kinds of faults for one check, such as `at-most-one-leader` or `linearizable`.
    public Tolerance forCheck(String name, FaultKind... tolerated) {
        return new Tolerance(
                kinds,
                ImmutableMap.<String, ImmutableSet<FaultKind>>builder()
                        .putAll(ofChecks)
                        .put(name, ImmutableSet.copyOf(tolerated))
                        .buildKeepingLast(),
                downAtOnce,
                repair,
                timeout);
    }

    /// Returns this tolerance with a limit on crashes. With 0 nodes, a storm crashes only the nodes of other
    /// algorithms.
    public Tolerance withDownAtOnce(int nodes, Duration timeToRepair) {
        return new Tolerance(kinds, ofChecks, nodes, timeToRepair, timeout);
    }

    /// Returns this tolerance for an algorithm that gives a node up if it does not answer in time. A storm stays well
    /// below that time.
    public Tolerance withTimeout(Duration answerWithin) {
        return new Tolerance(kinds, ofChecks, downAtOnce, repair, Optional.of(answerWithin));
    }
}
