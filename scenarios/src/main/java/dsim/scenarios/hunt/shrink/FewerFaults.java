package dsim.scenarios.hunt.shrink;

import static dsim.scenarios.hunt.shrink.DraftEntries.FAULTS;
import static dsim.scenarios.hunt.shrink.DraftEntries.MILLI;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.fault.plan.Holds;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The steps of shrinking that remove faults, and give the remaining faults fixed nodes and times.
record FewerFaults(Candidates search) {

    /// The kinds of random faults, beginning with the kinds that the fewest programs promise to survive.
    private static final ImmutableList<FaultKind> HARSHEST_FIRST = Stream.concat(
                    Stream.of(
                            FaultKind.POWER_LOSS, FaultKind.CRASH, FaultKind.CLOCK, FaultKind.PARTITION, FaultKind.CUT),
                    Stream.of(Chaos.Kind.values()).map(Chaos.Kind::faultKind))
            .distinct()
            .collect(ImmutableList.toImmutableList());

    /// Tries to do without each kind of random fault, so that the needed kinds are known after a few runs.
    void removeKinds(List<FaultSchedule.Entry> planned) {
        Set<String> ofPlan = ImmutableSet.copyOf(Lists.transform(planned, DraftEntries::identity));
        for (FaultKind kind : HARSHEST_FIRST) {
            boolean isNeeded = !failsWithout(
                    fault -> fault.fault().kind() == kind && !ofPlan.contains(DraftEntries.identity(fault)));
            if (isNeeded && search.isCauseKnown() && !search.isOver()) {
                search.keep(search.best().needing(kind));
            }
        }
    }

    /// Removes some faults if the failure does not need them. This takes no run if there is no such fault.
    boolean failsWithout(Predicate<FaultSchedule.Entry> isRemoved) {
        ImmutableList<Tree> written = search.best().draft().list(FAULTS);
        List<Tree> left = IntStream.range(0, written.size())
                .filter(i -> !isRemoved.test(search.faults().get(i)))
                .mapToObj(written::get)
                .toList();
        return left.size() == written.size()
                || search.fails(search.best().draft().withList(FAULTS, left));
    }

    /// A crash and its restart, or a cut and its heal, can only go together.
    void removeEndedFaults() {
        ImmutableList<FaultSchedule.Entry> all = search.faults();
        for (int i = 0; i < all.size(); i++) {
            FaultSchedule.Entry fault = all.get(i);
            all.stream()
                    .skip(i)
                    .filter(later -> Holds.mayEnd(later.fault(), fault))
                    .findFirst()
                    .map(ending -> ImmutableSet.of(DraftEntries.identity(fault), DraftEntries.identity(ending)))
                    .ifPresent(pair -> failsWithout(each -> pair.contains(DraftEntries.identity(each))));
        }
    }

    boolean hasMovedDeadline() {
        return search.faults().stream().anyMatch(FaultSchedule.Entry::isRandom)
                && search.best().result().scenario().claims().stream().anyMatch(ExpectationSpec::hasDeadlineBeforeCalm);
    }

    /// The key `random` means nothing once no planned fault is left, unless it moves a deadline.
    void unmarkRandomFaults() {
        if (!search.faults().isEmpty()
                && search.faults().stream().allMatch(FaultSchedule.Entry::isRandom)
                && !hasMovedDeadline()) {
            ImmutableList<Tree> written = search.best().draft().list(FAULTS);
            written.forEach(fault -> ((Tree.Mapping) fault).remove("random"));
            search.fails(search.best().draft().withList(FAULTS, written));
        }
    }

    /// Any of the drawn faults may be idle, but the remaining faults of nodes should keep their effects. A fault of the
    /// network may miss the messages of a corrected program, and must not make its run vacuous. Neither must an idle
    /// fault that remains, for example because it starts a deadline. The kinds of faults that the user has allowed to
    /// be idle keep their mark.
    void demandEffects(List<FaultSchedule.Entry> planned) {
        ScenarioDraft draft = search.best().draft();
        for (int i = 0; i < search.faults().size(); i++) {
            FaultReport.Line line = search.best().result().ledger().lines().get(i);
            Fault fault = line.entry().fault();
            String mark = FAULTS + "[" + i + "].may-be-idle";
            boolean isMarkedByUser = planned.stream()
                    .anyMatch(each -> each.mayBeIdle() && each.fault().kind() == fault.kind());
            if (fault.singleMessage().isPresent() && !planned.contains(line.entry())) {
                draft = draft.with(mark, "true");
            } else if (line.entry().mayBeIdle() && !line.nodes().isEmpty() && !isMarkedByUser) {
                draft = draft.with(mark, "");
            }
        }
        if (!draft.text().equals(search.best().draft().text())) {
            search.fails(draft);
        }
    }

    /// Replaces roles and random choices by the names of the nodes that a fault has affected.
    void nameNodes() {
        for (int i = 0; i < search.best().draft().list(FAULTS).size(); i++) {
            FaultReport.Line effect = search.best().result().ledger().lines().get(i);
            String path = FAULTS + "[" + i + "].";
            if (!effect.parts().isEmpty() && hasUnnamedBlocks(effect.entry().fault())) {
                search.fails(search.best()
                        .draft()
                        .with(
                                path + "partition",
                                "{blocks: " + Lists.transform(effect.parts(), DraftEntries::names) + "}"));
            }
            FaultKind kind = effect.entry().fault().kind();
            if (kind.mayLast() && !effect.nodes().isEmpty()) {
                search.fails(search.best().draft().with(path + kind, DraftEntries.target(effect.nodes())));
            }
        }
    }

    private static boolean hasUnnamedBlocks(Fault fault) {
        return fault instanceof Fault.Split
                || (fault instanceof Fault.Partition partition
                        && !partition.blocks().stream().allMatch(Target.Nodes.class::isInstance));
    }

    /// Lets a fault that waits begin at the next full millisecond instead. A fault that needs the exact step goes on
    /// waiting.
    void fixTimes() {
        for (int i = 0; i < search.best().draft().list(FAULTS).size(); i++) {
            FaultReport.Line effect = search.best().result().ledger().lines().get(i);
            boolean waits = effect.entry().when().isPresent()
                    || !effect.entry().waitForSend().isZero();
            if (waits && effect.armedAtNanos().isPresent()) {
                String path = FAULTS + "[" + i + "].";
                long at = (effect.armedAtNanos().getAsLong() / MILLI + 1) * MILLI;
                search.fails(search.best()
                        .draft()
                        .with(path + "when", "")
                        .with(path + "wait-for-send", "")
                        .with(path + "at", Quantity.DURATION.text(at)));
            }
        }
    }
}
