package dsim.scenarios.model;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.math.LongMath;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Tolerance;
import dsim.fault.FaultSchedule;
import dsim.fault.FaultSchedule.Entry;
import dsim.fault.Target;
import dsim.fault.plan.FaultPeriod;
import java.util.ArrayList;
import java.util.List;

/// Removes the crashes of a storm that would take down more nodes of an algorithm than it tolerates. Planned crashes
/// count too.
final class DownLimit {

    private record Outage(long from, long to, long nodes, boolean isAdded) {

        /// An added crash must not change the past, so it does not count against a crash that begins before it.
        boolean competesWith(Outage other) {
            long lastRelevantBegin = other.isAdded ? from : to;
            return other.from <= lastRelevantBegin && other.to >= from;
        }
    }

    private final Scenario scenario;
    private final AlgorithmDefinition<?, ?, ?> algorithm;
    private final ImmutableSet<Address> nodes;
    private final Tolerance tolerance;

    private DownLimit(Scenario scenario, Group group) {
        this.scenario = scenario;
        this.algorithm = group.algorithm();
        this.nodes = scenario.groupsThatRun(algorithm).stream()
                .flatMap(each -> each.addresses().stream())
                .collect(ImmutableSet.toImmutableSet());
        this.tolerance = algorithm.tolerance(group.program().config(), nodes.size());
    }

    /// The drawn faults that all groups of a scenario tolerate.
    static FaultSchedule applyAll(Scenario scenario, FaultSchedule drawn) {
        FaultSchedule kept = drawn;
        for (Group group : scenario.groups()) {
            kept = new DownLimit(scenario, group).apply(kept);
        }
        return kept;
    }

    private FaultSchedule apply(FaultSchedule drawn) {
        if (tolerance.downAtOnce() == Integer.MAX_VALUE && tolerance.repair().isZero()) {
            return drawn;
        }
        List<Outage> outages = new ArrayList<>(Lists.transform(scenario.faults().entries(), this::outage));
        ImmutableList.Builder<Entry> kept = ImmutableList.builder();
        for (Entry fault : drawn.entries()) {
            if (outage(fault).nodes() == 0) {
                kept.add(fault);
                continue;
            }
            Entry crash = longEnough(fault);
            Outage outage = outage(crash);
            long down = outage.nodes()
                    + outages.stream()
                            .filter(outage::competesWith)
                            .mapToLong(Outage::nodes)
                            .sum();
            if (down <= tolerance.downAtOnce()
                    && end(crash) <= scenario.chaos().orElseThrow().to().toNanos()) {
                outages.add(outage);
                kept.add(crash);
            }
        }
        return new FaultSchedule(kept.build());
    }

    private Entry longEnough(Entry crash) {
        return crash.withLasting(crash.lasting().map(lasting -> Comparators.max(lasting, tolerance.repair())));
    }

    private Outage outage(Entry entry) {
        long hit = entry.fault().kind().takesDown()
                ? mostHit(entry.fault().targets().getFirst())
                : 0;
        return new Outage(
                entry.at().toNanos(),
                LongMath.saturatedAdd(end(entry), tolerance.repair().toNanos()),
                hit,
                entry.isAdded());
    }

    private long end(Entry fault) {
        long latestBegin = fault.at().plus(fault.waitForSend()).toNanos();
        return fault.when().isPresent()
                ? FaultPeriod.NEVER
                : FaultPeriod.latestEnd(fault, latestBegin, scenario.faults());
    }

    /// How many of the algorithm's nodes a target may select. A role counts as one node.
    private long mostHit(Target target) {
        return switch (target) {
            case Target.Nodes named ->
                named.addresses().stream().filter(nodes::contains).count();
            case Target.Holders holders ->
                algorithm.roles().stream()
                        .filter(role -> role.name().equals(holders.role()))
                        .count();
            case Target.Pick pick -> Math.min(pick.count(), mostHit(pick.of()));
            case Target.Share share -> (long) Math.ceil(share.ratio() * (double) mostHit(share.of()));
            case Target.Union union ->
                union.parts().stream().mapToLong(this::mostHit).sum();
            case Target.LastCrashed _, Target.Trigger _ -> 1;
        };
    }
}
