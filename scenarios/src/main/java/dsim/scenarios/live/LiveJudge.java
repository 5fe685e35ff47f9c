package dsim.scenarios.live;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.live.Input;
import dsim.live.Input.Planned.Act;
import dsim.live.LiveSummary;
import dsim.live.NodeFailure;
import dsim.live.control.Script;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.Abort;
import dsim.scenarios.run.RunEvaluator;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Evaluates a live run or its replay, which must get the same result. */
final class LiveJudge {

    private final LivePlan plan;
    private final AlgorithmRegistry registry;
    private final Scenario scenario;
    private final int firstRandomFault;
    private final RunEvaluator evaluator;

    /** When each fault began and which nodes it hit, by its position. */
    private final Map<Integer, Long> begunAt = new HashMap<>();

    private final ListMultimap<Integer, Address> hit = ArrayListMultimap.create();

    /** Creates the judge of a plan, whose scenario has been compiled with the real addresses. */
    LiveJudge(LivePlan plan, AlgorithmRegistry registry, Scenario written) {
        this.plan = plan;
        this.registry = registry;
        this.firstRandomFault = written.faults().entries().size();
        this.scenario = plan.isAsPlanned() ? written.withDrawnFaults().withDrawnRequests() : written;
        this.evaluator = plan.isAsPlanned() ? RunEvaluator.asPlanned(scenario) : new RunEvaluator(scenario);
    }

    /** The scenario; if the run follows its plan, with the random faults and requests of its seed. */
    Scenario scenario() {
        return scenario;
    }

    RunEvaluator evaluator() {
        return evaluator;
    }

    Script script() {
        return plan.isAsPlanned()
                ? new Script(
                        ImmutableList.copyOf(Lists.transform(scenario.workload(), PlannedAction::message)),
                        ImmutableList.copyOf(Lists.transform(scenario.faults().entries(), FaultSchedule.Entry::text)))
                : Script.EMPTY;
    }

    /** Notes the effect of a fault. The restart at the end of a crash is no further effect. */
    void onPlanned(String node, long atNanos, Input.Planned step) {
        if (step.act() == Act.FAULT) {
            begunAt.put(step.number(), atNanos);
        } else if (step.act() != Act.REQUEST && Objects.equals(begunAt.get(step.number()), atNanos)) {
            hit.put(step.number(), Group.address(node));
        }
    }

    LiveResult result(LiveSummary end, Optional<HostFindings> findings) {
        FaultReport faults =
                new FaultReport(IntStream.range(0, script().faults().size())
                        .mapToObj(this::effect)
                        .collect(ImmutableList.toImmutableList()));
        RunResult result = evaluator.result(
                end.duration().toNanos(),
                faults,
                firstRandomFault,
                end.failures().stream().findFirst().map(LiveJudge::abort));
        return new LiveResult(excused(result), end, findings);
    }

    private RunResult excused(RunResult result) {
        boolean hasRoles = !evaluator.roles().isEmpty();
        if (!plan.isAsPlanned() && LivePlan.hasFaultsOrWorkload(scenario)) {
            return DroppedPlan.excuse(result, hasRoles, () -> plan.simulated(registry));
        }
        RunResult advised = UntestedChecks.adviseMoreTime(result);
        boolean isIdle = UntestedChecks.hasTestedNothing(result)
                && ((hasRoles && result.roles().isEmpty()) || isIdleInTheSimulatorToo());
        return isIdle ? advised : UntestedChecks.excuseMetrics(advised);
    }

    /** If a simulation tests no check either, the reason is not that a live run has fewer metrics. */
    private boolean isIdleInTheSimulatorToo() {
        return plan.simulated(registry)
                .map(ScenarioRun::evaluate)
                .filter(UntestedChecks::hasTestedNothing)
                .isPresent();
    }

    private FaultReport.Line effect(int position) {
        FaultSchedule.Entry fault = scenario.faults().entries().get(position);
        Long begun = begunAt.get(position);
        if (begun == null) {
            return new FaultReport.Line(
                    fault, OptionalLong.empty(), OptionalLong.empty(), 0, "did not happen, because the run had ended");
        }
        ImmutableList<Address> nodes = ImmutableList.copyOf(hit.get(position));
        String names = nodes.isEmpty() ? "nothing" : String.join(", ", Lists.transform(nodes, Address::host));
        return new FaultReport.Line(
                fault,
                OptionalLong.of(begun),
                nodes.isEmpty() ? OptionalLong.empty() : OptionalLong.of(begun),
                nodes.size(),
                fault.fault().kind().pastTense() + " " + names,
                nodes,
                ImmutableList.of());
    }

    private static Abort abort(NodeFailure failure) {
        return Abort.ofActor(failure.atNanos(), Group.address(failure.node()), failure.message(), failure.cause());
    }
}
