package dsim.scenarios.live.judge;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.check.Judged;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Judges a live run that has left out the workload and the faults of its scenario. To tell whether a check has only
/// missed this plan, the scenario is simulated with and without the plan. That happens only if a check has not passed,
/// or the nodes have been idle.
final class DroppedPlan {

    private static final String ADVICE =
            "This live run has left out the workload and the faults, so run it without --as-planned=false, or test it with 'dsim run'";

    private final RunResult live;

    /// Whether the algorithm has a role such as leader, which no node has ever taken.
    private final boolean isRoleVacant;

    /// The simulated runs; empty if the nodes talk to other programs.
    private final Supplier<Optional<RunResult>> withPlan;

    /// This simulation ends when the live run has ended.
    private final Supplier<Optional<RunResult>> withoutPlan;

    /// This simulation runs to the end of the scenario.
    private final Supplier<Optional<RunResult>> wholeWithoutPlan;

    private DroppedPlan(RunResult live, boolean hasRoles, Supplier<Optional<Scenario>> simulated) {
        this.live = live;
        this.isRoleVacant = hasRoles && live.roles().isEmpty();
        this.withPlan = Suppliers.memoize(() -> simulated.get().map(ScenarioRun::evaluate));
        this.withoutPlan = Suppliers.memoize(() -> simulated
                .get()
                .map(scenario -> stripped(scenario).until(Duration.ofNanos(live.virtualNanos())))
                .map(ScenarioRun::evaluate));
        this.wholeWithoutPlan = Suppliers.memoize(
                () -> simulated.get().map(DroppedPlan::stripped).map(ScenarioRun::evaluate));
    }

    private static Scenario stripped(Scenario scenario) {
        return scenario.withDrawnFaults().withFaults(FaultSchedule.none()).withWorkload(ImmutableList.of());
    }

    /// The result, in which the checks that need the plan count as not tested and do not keep the run from passing.
    static RunResult excuse(RunResult live, boolean hasRoles, Supplier<Optional<Scenario>> simulated) {
        return UntestedChecks.haveAllStarted(live) ? new DroppedPlan(live, hasRoles, simulated).result() : live;
    }

    private RunResult result() {
        if (UntestedChecks.hasTestedNothing(live)
                && IntStream.range(0, live.scenario().claims().size()).anyMatch(this::isTestableWithoutPlan)) {
            return live;
        }
        RunResult excused = UntestedChecks.excuse(live, this::needsPlan, DroppedPlan::untested);
        return excused.outcome() == Status.PASS
                ? idleness().map(idle -> vacuous(excused, idle)).orElse(excused)
                : excused;
    }

    /// The vacuous verdict of a run whose nodes have not even begun their work.
    private Optional<Verdict> idleness() {
        if (isRoleVacant) {
            String advice = neverWithoutPlan(run -> !run.roles().isEmpty())
                    ? ADVICE
                    : "Check that the nodes can reach each other, or run for longer";
            return Optional.of(idle("role-taken", "no node has taken a role such as leader")
                    .advising(advice));
        } else if (!hasSent(live) && neverWithoutPlan(DroppedPlan::hasSent)) {
            return Optional.of(
                    idle("message-sent", "no node has sent a message").advising(ADVICE));
        }
        return Optional.empty();
    }

    private static boolean hasSent(RunResult run) {
        return Objects.requireNonNull(run.metrics().get("messages.sent"))
                        .value()
                        .orElse(0)
                > 0;
    }

    private Verdict idle(String name, String explanation) {
        return Verdict.of(name, true, new Judged(0, "node"), live.virtualNanos(), explanation);
    }

    /// The idleness explains all untested checks, so its advice is given once, with the first of them.
    private static RunResult vacuous(RunResult excused, Verdict idle) {
        List<Verdict> verdicts = new ArrayList<>(excused.verdicts());
        verdicts.add(idle);
        verdicts.replaceAll(verdict -> verdict.advising(""));
        int first = Iterables.indexOf(verdicts, Verdict::isVacuous);
        verdicts.set(first, verdicts.get(first).advising(idle.advice()));
        return excused.withVerdicts(Status.VACUOUS, verdicts);
    }

    private boolean isTestableWithoutPlan(int check) {
        return !UntestedChecks.isUnknownMetric(live, check)
                && !neverWithoutPlan(passes(check))
                && withoutPlan
                        .get()
                        .filter(run -> !run.verdicts().get(check).isVacuous())
                        .isPresent();
    }

    /// Also true if the run was too short for any node to take the role.
    private boolean needsPlanForRole() {
        return onlyWithPlan(run -> !run.roles().isEmpty());
    }

    private boolean needsPlan(int check) {
        if (check >= live.scenario().claims().size()) {
            return false; // an actor has thrown an exception
        }
        Verdict verdict = live.verdicts().get(check);
        Predicate<RunResult> isTested = run -> !run.verdicts().get(check).isVacuous();

        if (!verdict.holds()) {
            return !live.scenario().claims().get(check).isOfSafety() && onlyWithPlan(passes(check));
        }
        return UntestedChecks.isUnknownMetric(live, check)
                || (UntestedChecks.hasSeenNothing(verdict)
                        && (!live.roles().isEmpty() || onlyWithPlan(isTested) || needsPlanForRole()))
                || neverWithoutPlan(passes(check));
    }

    private static Predicate<RunResult> passes(int check) {
        return run -> !run.verdicts().get(check).isVacuous()
                && run.verdicts().get(check).holds();
    }

    /// Whether something happens with the plan, while without the plan even a longer live run would wait for it in
    /// vain.
    private boolean neverWithoutPlan(Predicate<RunResult> happens) {
        return withPlan.get().filter(happens).isPresent()
                && wholeWithoutPlan.get().filter(happens).isEmpty();
    }

    /// Whether something happens with the plan, but not without it. If that cannot be simulated, a workload may be the
    /// reason.
    private boolean onlyWithPlan(Predicate<RunResult> happens) {
        return withoutPlan.get().filter(happens).isEmpty()
                && withPlan.get()
                        .map(happens::test)
                        .orElse(!live.scenario().workload().isEmpty());
    }

    /// A vacuous check may lack something else than the plan, such as a second node, so its own advice stays.
    private static Verdict untested(Verdict verdict) {
        return UntestedChecks.withoutFailure(verdict)
                .advising(ADVICE
                        + (verdict.advice().isEmpty() ? "" : ". If it is vacuous there too: " + verdict.advice()));
    }
}
