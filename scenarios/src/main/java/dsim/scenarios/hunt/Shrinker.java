package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Trigger;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.fault.plan.Holds;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.Triggers;
import dsim.scenarios.model.Chaos;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.StalledException;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.trial.RunExecutor;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Shrinks a scenario that fails: removes what the failure does not need. Random numbers are keyed by what they are for, so that a
 * removed fault or node leaves the rest of the run almost unchanged.
 *
 * <p>{@code hunt} keeps a change only if the same check still fails on the same node. But a smaller scenario could also fail for a new
 * reason, which the mended program could not avoid. These rules guard against that:
 *
 * <ul>
 *   <li>A temporary fault never becomes permanent. A crash keeps its restart, and a partition keeps its heal.
 *   <li>If the original scenario passes without faults, random loss and variations, the smaller scenario must pass without them too.
 *   <li>If a check waits for the effect of a fault, such as the line "p2 has crashed", that fault stays.
 *   <li>If the checker has failed, the planned faults stay. The checker must fail with the same message, apart from numbers and names
 *   such as {@code p2}.
 * </ul>
 */
public final class Shrinker {

    private static final String FAULTS = "faults";
    private static final String WORKLOAD = "workload";
    private static final String EXPECT = "expect";
    private static final int ROUNDS_MAX = 5;
    private static final int MESSAGES_MAX = 400;

    /** How many more lost messages may replace the loss of the network, which can be any of thousands. */
    private static final int OF_NETWORK = 6;

    private static final long MILLI = 1_000_000;

    /** The kinds of random faults, beginning with the kinds that the fewest programs promise to survive. */
    private static final ImmutableList<FaultKind> HARSHEST_FIRST = Stream.concat(
                    Stream.of(
                            FaultKind.POWER_LOSS, FaultKind.CRASH, FaultKind.CLOCK, FaultKind.PARTITION, FaultKind.CUT),
                    Stream.of(Chaos.Kind.values()).map(Chaos.Kind::faultKind))
            .distinct()
            .collect(ImmutableList.toImmutableList());

    /**
     * A scenario that fails.
     *
     * @param draft as it is written
     * @param result of its run
     * @param failure that it was shrunk for
     * @param plannedFaults how many faults, at the start of the list, the original had without the faults that its seed drew
     * @param habits the faults that a storm drew, in one set for each habit, by their times and texts
     * @param needed the kinds of random faults without which the failure went away, the harshest first
     */
    public record Failing(
            ScenarioDraft draft,
            RunResult result,
            Failure failure,
            int plannedFaults,
            ImmutableList<ImmutableSet<String>> habits,
            ImmutableList<FaultKind> needed) {

        private Failing needing(FaultKind kind) {
            return new Failing(
                    draft,
                    result,
                    failure,
                    plannedFaults,
                    habits,
                    ImmutableList.<FaultKind>builder().addAll(needed).add(kind).build());
        }

        /** The names of its nodes. */
        ImmutableList<String> nodes() {
            return result.scenario().groups().stream()
                    .flatMap(group -> group.addresses().stream())
                    .map(node -> node.host())
                    .collect(ImmutableList.toImmutableList());
        }

        /** This scenario without some of its nodes, and without the faults and actions that concern only these nodes. */
        ScenarioDraft withoutNodes(ImmutableSet<String> removed) {
            return NodeRemoval.without(draft, result.scenario().groups(), removed);
        }
    }

    /** A seed that has failed passes when it is run again. */
    public static final class NotRepeatedException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        private NotRepeatedException(Seed seed) {
            super("the scenario does not fail again with seed " + seed + ": its nodes are not deterministic");
        }
    }

    /** Follows the shrinking. */
    @FunctionalInterface
    public interface Listener {

        /** Called after each run, with a text such as {@code 5 nodes, 2 faults, 0 actions after 17 runs}. */
        void onProgress(String size);

        /** Called with each scenario that replaces the one before. */
        default void onSmaller(Failing smaller) {}
    }

    private final BooleanSupplier isOver;
    private final TraceSink events;
    private final Listener listener;
    private final Failure wanted;
    private final Cause cause;

    /** Whether the original stays within what its algorithms tolerate. A smaller scenario must then do so too. */
    private final boolean isTolerated;

    /** The texts of the candidates that did not fail alike. Later rounds propose many of them again. */
    private final Set<String> rejected = new HashSet<>();

    private Failing best;
    private int runs;

    /** Whether {@link #best} is a step of a replacement, which may yet be taken back. */
    private boolean isTentative;

    private Shrinker(Failing first, TraceSink events, BooleanSupplier isOver, Listener listener) {
        this.wanted = first.failure();
        this.best = first;
        this.events = events;
        this.isOver = isOver;
        this.listener = listener;
        this.cause = new Cause(first, events);
        this.isTolerated = BrokenAssumptions.of(first.result(), first.failure()).isEmpty();
    }

    /**
     * The scenario of one seed with its random faults and requests listed, so that it fails by itself.
     *
     * @param draft of a scenario that fails with the seed
     * @param finder what has found the failure, such as {@code hunt}
     */
    public static Failing explicit(ScenarioDraft draft, Seed seed, String finder) {
        return explicit(draft, draft.compile().orElseThrow().withSeed(seed), finder);
    }

    /** As {@link #explicit(ScenarioDraft, Seed, String)}, with the scenario of the seed, whose faults may be {@linkplain Aim aimed}. */
    public static Failing explicit(ScenarioDraft draft, Scenario scenario, String finder) {
        return repeated(draft, scenario, finder).orElseThrow(() -> new NotRepeatedException(scenario.seed()));
    }

    /** As {@link #explicit(ScenarioDraft, Scenario, String)}, but empty if the scenario does not fail again. */
    public static Optional<Failing> repeated(ScenarioDraft draft, Scenario scenario, String finder) {
        ScenarioDraft explicit = found(draft, scenario, finder);
        RunResult result = ScenarioRun.of(explicit.compile().orElseThrow());
        return Failure.of(result)
                .map(failure -> new Failing(
                        explicit, result, failure, draft.list(FAULTS).size(), habits(scenario), ImmutableList.of()));
    }

    private static ImmutableList<ImmutableSet<String>> habits(Scenario scenario) {
        return scenario.chaos().stream()
                .flatMap(chaos -> chaos.habits(scenario.seed()).stream())
                .map(habit -> habit.stream().map(Shrinker::identity).collect(ImmutableSet.toImmutableSet()))
                .collect(ImmutableList.toImmutableList());
    }

    private static String identity(FaultSchedule.Entry fault) {
        return fault.at() + " " + fault.text();
    }

    /** The draft of {@link #explicit}, which needs no run. */
    public static ScenarioDraft found(ScenarioDraft draft, Scenario scenario, String finder) {
        return listed(
                draft, scenario, "Why does this scenario fail? Found by " + finder + " in " + scenario.name() + ".");
    }

    /** The draft with the seed, the faults and the requests of one of its scenarios, and another question. */
    public static ScenarioDraft listed(ScenarioDraft draft, Scenario scenario, String question) {
        ScenarioDraft explicit = draft.with("seed", scenario.seed().toString())
                .withDrawnFaults(scenario)
                .withDrawnRequests(scenario)
                .withoutSentences();
        for (String key : ImmutableList.of("scenario", "question", "expected", "measure", "sweep")) {
            explicit = explicit.with(key, "");
        }
        return explicit.with("question", question);
    }

    /**
     * The smallest scenario found that fails alike.
     *
     * @param events sees all events; may end a run
     * @param isOver whether to return what there is
     * @throws StalledException if a program stalls; the listener has received the smallest scenario so far
     */
    public static Failing shrink(Failing first, TraceSink events, BooleanSupplier isOver, Listener listener) {
        Shrinker shrinker = new Shrinker(first, events, isOver, listener);
        shrinker.shrink();
        return shrinker.best;
    }

    private void shrink() {
        keepFailedCheck();
        List<FaultSchedule.Entry> planned = faults().subList(0, best.plannedFaults());
        boolean hasDrawnFaults = faults().size() > planned.size();
        stopAfter(2 * best.failure().atNanos());
        removeKinds(planned);
        best.habits().forEach(habit -> failsWithout(fault -> habit.contains(identity(fault))));
        String before = "";
        for (int round = 0; round < ROUNDS_MAX && !best.draft().text().equals(before); round++) {
            before = best.draft().text();
            stopAfter(2 * best.failure().atNanos());
            Variations.shrink(() -> best, this::fails);
            minimize(FAULTS);
            removeEndedFaults();
            unmarkRandomFaults();
            nameNodes();
            fixTimes();
            new WeakerFaults(() -> best.draft(), this::fails).shrink();
            if (mayRemoveParticipants()) {
                removeNodes();
                minimize(WORKLOAD);
                nameClients();
            }
            if (!hasMovedDeadline()) { // the fault of a single message has no time to which it could move a deadline
                loseSingleMessages();
                delaySingleMessages();
            }
        }
        stopAfter(best.failure().atNanos());
        if (hasDrawnFaults) {
            demandEffects(planned);
        }
    }

    private ImmutableList<FaultSchedule.Entry> faults() {
        return best.result().scenario().faults().entries();
    }

    /** Tries to do without each kind of random fault, so that the needed kinds are known after a few runs. */
    private void removeKinds(List<FaultSchedule.Entry> planned) {
        Set<String> ofPlan = ImmutableSet.copyOf(Lists.transform(planned, Shrinker::identity));
        for (FaultKind kind : HARSHEST_FIRST) {
            boolean isNeeded =
                    !failsWithout(fault -> fault.fault().kind() == kind && !ofPlan.contains(identity(fault)));
            if (isNeeded && cause.isKnown() && !isOver.getAsBoolean()) {
                keep(best.needing(kind));
            }
        }
    }

    /** Removes some faults if the failure does not need them. This takes no run if there is no such fault. */
    private boolean failsWithout(Predicate<FaultSchedule.Entry> isRemoved) {
        ImmutableList<Tree> written = best.draft().list(FAULTS);
        List<Tree> left = IntStream.range(0, written.size())
                .filter(i -> !isRemoved.test(faults().get(i)))
                .mapToObj(written::get)
                .toList();
        return left.size() == written.size() || fails(best.draft().withList(FAULTS, left));
    }

    /** A crash and its restart, or a cut and its heal, can only go together. */
    private void removeEndedFaults() {
        ImmutableList<FaultSchedule.Entry> all = faults();
        for (int i = 0; i < all.size(); i++) {
            FaultSchedule.Entry fault = all.get(i);
            all.stream()
                    .skip(i)
                    .filter(later -> Holds.mayEnd(later.fault(), fault))
                    .findFirst()
                    .map(ending -> ImmutableSet.of(identity(fault), identity(ending)))
                    .ifPresent(pair -> failsWithout(each -> pair.contains(identity(each))));
        }
    }

    private boolean hasMovedDeadline() {
        return faults().stream().anyMatch(FaultSchedule.Entry::isRandom)
                && best.result().scenario().claims().stream()
                        .anyMatch(claim -> claim instanceof ExpectationSpec.Eventually deadline
                                && !deadline.after().equals(Trigger.CALM));
    }

    /** The key {@code random} means nothing once no planned fault is left, unless it moves a deadline. */
    private void unmarkRandomFaults() {
        if (!faults().isEmpty() && faults().stream().allMatch(FaultSchedule.Entry::isRandom) && !hasMovedDeadline()) {
            ImmutableList<Tree> written = best.draft().list(FAULTS);
            written.forEach(fault -> ((Tree.Mapping) fault).remove("random"));
            fails(best.draft().withList(FAULTS, written));
        }
    }

    /**
     * Any of the drawn faults may be idle, but the remaining faults should keep their effects. An idle fault can remain too, for
     * example because it starts a deadline, and must not make the run of a corrected program vacuous. The kinds of faults that the user
     * has allowed to be idle keep their mark.
     */
    private void demandEffects(List<FaultSchedule.Entry> planned) {
        ImmutableList<Tree> faults = best.draft().list(FAULTS);
        for (int i = 0; i < faults.size(); i++) {
            FaultKind kind = faults().get(i).fault().kind();
            boolean isMarkedByUser = planned.stream()
                    .anyMatch(fault -> fault.mayBeIdle() && fault.fault().kind() == kind);
            if (!isMarkedByUser && best.result().ledger().lines().get(i).affected() > 0) {
                ((Tree.Mapping) faults.get(i)).remove("may-be-idle");
            }
        }
        fails(best.draft().withList(FAULTS, faults));
    }

    /** Runs a candidate, and keeps it if it fails alike. */
    private boolean fails(ScenarioDraft candidate) {
        if (isOver.getAsBoolean() || rejected.contains(candidate.text()) || !cause.hasAwaitedFaults(candidate)) {
            return false;
        }
        runs++;
        Optional<Failing> same = tried(candidate, scenario -> ScenarioRun.of(scenario, events))
                .flatMap(RunExecutor::complete)
                .flatMap(result -> wanted.in(result)
                        .map(failure -> new Failing(
                                candidate, result, failure, best.plannedFaults(), best.habits(), best.needed())))
                .filter(failing -> !PermanentFaults.areAddedBy(failing.result(), best.result()))
                .filter(failing -> !isTolerated
                        || BrokenAssumptions.of(failing.result(), failing.failure())
                                .isEmpty())
                .filter(failing -> awaitsLineAfterPlan(failing) || !awaitsLineAfterPlan(best))
                .filter(failing -> cause.isKeptBy(candidate));
        same.ifPresentOrElse(this::keep, () -> rejected.add(candidate.text()));
        listener.onProgress(Numbers.counted(best.nodes().size(), "node") + ", "
                + Numbers.counted(best.draft().list(FAULTS).size(), "fault") + ", "
                + Numbers.counted(best.draft().list(WORKLOAD).size(), "action") + " after "
                + Numbers.counted(runs, "run"));
        return same.isPresent();
    }

    /** Without its planned event, such a check would demand its line after the random events instead. */
    private boolean awaitsLineAfterPlan(Failing failing) {
        return wanted.claimIn(failing.result()).stream()
                .anyMatch(claim -> Triggers.awaitsLineAfterPlan(
                        claim, failing.result().scenario().faults()));
    }

    private void keep(Failing smaller) {
        best = smaller;
        if (!isTentative) {
            listener.onSmaller(smaller);
        }
    }

    /** The result of a draft; empty if it is invalid, or if a program or checker cannot cope with it. */
    static Optional<RunResult> tried(ScenarioDraft draft, Function<Scenario, RunResult> run) {
        try {
            return draft.compile().map(run);
        } catch (StalledException e) {
            throw e; // the machine may be the cause, so this says nothing about the draft
        } catch (ProgramException e) {
            return Optional.empty();
        }
    }

    /** The other checks have no effect on the run. */
    private void keepFailedCheck() {
        ImmutableList<Tree> checks = best.draft().list(EXPECT);
        List<Tree> failed = wanted.claimIn(best.result()).stream()
                .map(best.result().scenario().claims()::indexOf)
                .filter(position -> position < checks.size()) // the checks that every scenario has are not written
                .map(checks::get)
                .toList();
        if (!checks.isEmpty()) {
            fails(best.draft().withList(EXPECT, failed));
        }
    }

    /** A checker is written for the whole run, and may fail a correct program in a shorter one. */
    private void stopAfter(long nanos) {
        long end = (nanos / MILLI + 1) * MILLI;
        if (end < best.result().virtualNanos() && !wanted.isOfChecker(best.result())) {
            ScenarioDraft draft = best.draft().with("stop", "{at: " + Quantity.DURATION.text(end) + "}");
            for (String key : ImmutableList.of(FAULTS, WORKLOAD)) {
                draft = draft.withList(
                        key,
                        draft.list(key).stream()
                                .filter(entry -> duration(entry, "at").orElse(0L) <= end)
                                .toList());
            }
            fails(draft);
        }
    }

    static Optional<Long> duration(Tree entry, String key) {
        return ((Tree.Mapping) entry)
                .text(key)
                .map(text -> ValueTypes.DURATION.parse(text).toNanos());
    }

    private void minimize(String key) {
        ScenarioDraft draft = best.draft();
        Minimizer.minimal(draft.list(key), left -> fails(draft.withList(key, left)));
    }

    private void removeNodes() {
        Failing all = best;
        ImmutableSet<String> names = ImmutableSet.copyOf(all.nodes());
        Minimizer.minimal(
                all.nodes(),
                left -> !left.isEmpty()
                        && failsWithFewerNodes(all.withoutNodes(
                                ImmutableSet.copyOf(Sets.difference(names, ImmutableSet.copyOf(left))))));
    }

    /**
     * The scenario does not say which nodes and input a program needs. Without a known cause, only a check that objects to what has
     * happened, and not to what is missing, can do with less.
     */
    private boolean mayRemoveParticipants() {
        RunResult result = best.result();
        return cause.isKnown()
                || !result.scenario().hasPrograms()
                || wanted.claimIn(result).stream()
                        .anyMatch(claim ->
                                claim instanceof ExpectationSpec.Always || claim instanceof ExpectationSpec.History);
    }

    /** Without a known cause, each group of a scenario with programs remains. */
    private boolean failsWithFewerNodes(ScenarioDraft candidate) {
        Scenario before = best.result().scenario();
        boolean isComplete = cause.isKnown()
                || !before.hasPrograms()
                || before.groups().stream()
                        .allMatch(group -> candidate.get("nodes", group.name()).isPresent());
        return isComplete && fails(candidate);
    }

    /** Replaces roles and random choices by the names of the nodes that a fault has affected. */
    private void nameNodes() {
        for (int i = 0; i < best.draft().list(FAULTS).size(); i++) {
            FaultReport.Line effect = best.result().ledger().lines().get(i);
            String path = FAULTS + "[" + i + "].";
            if (!effect.parts().isEmpty() && hasUnnamedBlocks(effect.entry().fault())) {
                fails(best.draft()
                        .with(
                                path + "partition",
                                "{blocks: " + Lists.transform(effect.parts(), Shrinker::names) + "}"));
            }
            FaultKind kind = effect.entry().fault().kind();
            if (kind.mayLast() && !effect.nodes().isEmpty()) {
                fails(best.draft().with(path + kind, target(effect.nodes())));
            }
        }
    }

    private static boolean hasUnnamedBlocks(Fault fault) {
        return fault instanceof Fault.Split
                || fault instanceof Fault.Partition partition
                        && !partition.blocks().stream().allMatch(Target.Nodes.class::isInstance);
    }

    /** Lets a fault that waits begin at the next full millisecond instead. A fault that needs the exact step goes on waiting. */
    private void fixTimes() {
        for (int i = 0; i < best.draft().list(FAULTS).size(); i++) {
            FaultReport.Line effect = best.result().ledger().lines().get(i);
            boolean waits = effect.entry().when().isPresent()
                    || !effect.entry().waitForSend().isZero();
            if (waits && effect.armedAtNanos().isPresent()) {
                String path = FAULTS + "[" + i + "].";
                long at = (effect.armedAtNanos().getAsLong() / MILLI + 1) * MILLI;
                fails(best.draft()
                        .with(path + "when", "")
                        .with(path + "wait-for-send", "")
                        .with(path + "at", Quantity.DURATION.text(at)));
            }
        }
    }

    private static List<String> names(List<Address> nodes) {
        return Lists.transform(nodes, Address::host);
    }

    /** Nodes as a scenario names them: {@code p1} or {@code [p1, p2]}. */
    private static String target(List<Address> nodes) {
        return nodes.size() == 1 ? nodes.get(0).host() : names(nodes).toString();
    }

    /** Sends each request of a client to as few nodes as possible. */
    private void nameClients() {
        for (int i = 0; i < best.draft().list(WORKLOAD).size(); i++) {
            String path = WORKLOAD + "[" + i + "].node";
            ScenarioDraft draft = best.draft();
            ImmutableList<Address> nodes =
                    best.result().scenario().workload().get(i).nodes();
            Minimizer.minimal(
                    nodes,
                    left -> !left.isEmpty() && left.size() < nodes.size() && fails(draft.with(path, target(left))));
        }
    }

    // ---- single messages

    /** Replaces faults that drop messages, and the loss of the network, by the loss of single messages. */
    private void loseSingleMessages() {
        Failing before = best;
        ImmutableList<Tree> others = best.draft().list(FAULTS).stream()
                .filter(fault -> !kindOf(fault).dropsMessages())
                .collect(ImmutableList.toImmutableList());
        boolean isLossy = best.draft().get("network", "loss").isPresent();
        int replaced = best.draft().list(FAULTS).size() - others.size() + (isLossy ? 1 : 0);
        if (replaced > 0) {
            ImmutableList<Tree> single = messages().lost().stream()
                    .map(lost -> ScenarioDraft.value("{lose: " + lost.message() + "}"))
                    .collect(ImmutableList.toImmutableList());
            replace(
                    before,
                    isLossy ? best.draft().with("network.loss", "") : best.draft(),
                    others,
                    single,
                    2 * replaced + (isLossy ? OF_NETWORK : 0));
        }
    }

    /** Replaces faults that slow messages by the delay of single ones. */
    private void delaySingleMessages() {
        for (Tree fault : best.draft().list(FAULTS)) {
            Optional<Long> by = ((Tree.Mapping) fault).value("slow").flatMap(slow -> duration(slow, "by"));
            if (by.isPresent()) {
                long from = duration(fault, "at").orElse(0L);
                long to = from + duration(fault, "for").orElse(Long.MAX_VALUE / 2);
                String delay = Quantity.DURATION.text(by.get());
                ImmutableList<Tree> single = messages().delivered().stream()
                        .filter(sent -> sent.sentAtNanos() >= from
                                && sent.sentAtNanos() <= to
                                && sent.latencyNanos() >= by.get())
                        .map(sent ->
                                ScenarioDraft.value("{delay: {message: " + sent.message() + ", by: " + delay + "}}"))
                        .collect(ImmutableList.toImmutableList());
                ImmutableList<Tree> others = best.draft().list(FAULTS).stream()
                        .filter(other -> !FlowText.of(other).equals(FlowText.of(fault)))
                        .collect(ImmutableList.toImmutableList());
                replace(best, best.draft(), others, single, 2);
            }
        }
    }

    static FaultKind kindOf(Tree fault) {
        return Stream.of(FaultKind.values())
                .filter(kind -> ((Tree.Mapping) fault).value(kind.toString()).isPresent())
                .findFirst()
                .orElseThrow();
    }

    private SentMessages messages() {
        SentMessages messages = new SentMessages();
        ScenarioRun.of(best.result().scenario(), messages, events);
        return messages;
    }

    /** Keeps the replacement if few messages are enough. */
    private void replace(
            Failing before, ScenarioDraft draft, ImmutableList<Tree> others, ImmutableList<Tree> single, int most) {
        Predicate<List<Tree>> areEnough = some -> fails(draft.withList(FAULTS, joined(others, some)));
        isTentative = true;
        boolean isReplaced = single.size() <= MESSAGES_MAX
                && areEnough.test(single)
                && Minimizer.minimal(single, areEnough::test).size() <= most;
        isTentative = false;
        keep(isReplaced ? best : before);
    }

    private static List<Tree> joined(List<Tree> head, List<Tree> tail) {
        List<Tree> all = new ArrayList<>(head);
        all.addAll(tail);
        return all;
    }

    /** The failing scenario without its last fault, if it passes then. */
    public static Optional<ScenarioDraft> passingNeighbour(Failing failing) {
        ImmutableList<Tree> faults = failing.draft().list(FAULTS);
        return Optional.of(faults)
                .filter(all -> !all.isEmpty())
                .map(all -> failing.draft().withList(FAULTS, all.subList(0, all.size() - 1)))
                .filter(draft -> draft.compile()
                        .map(ScenarioRun::of)
                        .filter(result -> Failure.of(result).isEmpty())
                        .isPresent());
    }
}
