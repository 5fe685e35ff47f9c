package dsim.fault.plan;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the nodes that the faults of one run aim at, so that the simulator and a live run hit the same nodes.
public final class Targets {

    private final StreamKey random;
    private final Function<String, List<Address>> holders;
    private List<Address> lastCrashed = ImmutableList.of();
    private boolean hasCrashOfPlan;

    /// Creates the targets of a run, given its seed and a function that returns the present holders of a role.
    public Targets(Seed seed, Function<String, List<Address>> holders) {
        this.random = StreamKey.of(seed, "faults");
        this.holders = holders;
    }

    /// Notes the nodes that a fault has taken down. [Target.LastCrashed] means the last planned crash. It means an
    /// [added][FaultSchedule.Entry#isAdded] crash only as long as the plan itself has had no crash.
    public void onCrash(FaultSchedule.Entry fault, List<Address> nodes) {
        if (!setsLastCrashed(fault) || (fault.isAdded() && hasCrashOfPlan)) {
            return;
        }
        boolean isFirstOfPlan = !fault.isAdded() && !hasCrashOfPlan;
        hasCrashOfPlan |= isFirstOfPlan;
        if (isFirstOfPlan || !nodes.isEmpty()) {
            lastCrashed = nodes;
        }
    }

    /// Whether [Target.LastCrashed] may refer to the nodes of a fault once the fault has begun.
    public static boolean setsLastCrashed(FaultSchedule.Entry fault) {
        boolean isAddedOutage = fault.isAdded() && fault.lasting().isPresent();
        return fault.fault().kind().takesDown() && !fault.isRandom() && !isAddedOutage;
    }

    /// Whether a fault aims at [Target.LastCrashed], or at some of these nodes.
    public static boolean usesLastCrashed(Fault fault) {
        return leavesOf(fault).anyMatch(target -> target instanceof Target.LastCrashed);
    }

    /// The names and roles from which a fault chooses its nodes.
    static Stream<Target> leavesOf(Fault fault) {
        return fault.targets().stream().flatMap(Targets::leaves);
    }

    private static Stream<Target> leaves(Target target) {
        if (target instanceof Target.Union union) {
            return union.parts().stream().flatMap(Targets::leaves);
        } else if (target instanceof Target.Pick pick) {
            return leaves(pick.of());
        }
        return target instanceof Target.Share share ? leaves(share.of()) : Stream.of(target);
    }

    /// The nodes that hold a role now.
    List<Address> holdersOf(String role) {
        return holders.apply(role);
    }

    /// The nodes of a target of a fault that begins now.
    ///
    /// @param trigger the node that has made the condition of the fault true
    public List<Address> nodes(Target target, FaultSchedule.Entry fault, Optional<Address> trigger) {
        return switch (target) {
            case Target.Nodes some -> some.addresses();
            case Target.Holders role -> holders.apply(role.role());
            case Target.Trigger _ -> trigger.stream().toList();
            case Target.Union union ->
                union.parts().stream()
                        .flatMap(part -> nodes(part, fault, trigger).stream())
                        .distinct()
                        .toList();
            case Target.Pick pick ->
                shuffled(nodes(pick.of(), fault, trigger), fault).stream()
                        .limit(pick.count())
                        .toList();
            case Target.Share share -> {
                List<Address> shuffled = shuffled(nodes(share.of(), fault, trigger), fault);
                yield shuffled.subList(0, (int) Math.round(share.ratio() * shuffled.size()));
            }
            case Target.LastCrashed _ -> lastCrashed;
        };
    }

    /// Orders nodes by a hash of seed, fault and address, so that adding a node leaves the order of the others
    /// unchanged.
    private List<Address> shuffled(List<Address> nodes, FaultSchedule.Entry fault) {
        StreamKey key = random.with(fault.at().toNanos()).with(fault.text());
        return nodes.stream()
                .sorted(Comparator.comparingLong(node -> key.at(node.key())))
                .toList();
    }
}
