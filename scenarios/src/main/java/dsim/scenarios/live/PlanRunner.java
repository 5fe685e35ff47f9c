package dsim.scenarios.live;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import dsim.check.RoleTracker;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.fault.plan.Targets;
import dsim.live.Input;
import dsim.live.Input.Planned.Act;
import dsim.live.control.HostControl;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Sends the workload of a scenario to live nodes, and crashes, restarts and pauses them by the same rules as the simulator. */
final class PlanRunner {

    /** The faults that a live run can inject. {@link UnsupportedFaults} refuses all other kinds before the run. */
    static final ImmutableSet<FaultKind> KINDS = ImmutableSet.of(FaultKind.CRASH, FaultKind.RESTART, FaultKind.PAUSE);

    private final HostControl<Input.Planned> host;
    private final LiveJudge judge;
    private final Scenario scenario;
    private final Targets targets;

    /** The nodes that each fault keeps down or paused until it ends, by its position. */
    private final SetMultimap<Integer, Address> held = LinkedHashMultimap.create();

    PlanRunner(HostControl<Input.Planned> host, LiveJudge judge) {
        this.host = host;
        this.judge = judge;
        this.scenario = judge.scenario();
        this.targets = new Targets(
                scenario.seed(),
                role -> Optional.ofNullable(judge.evaluator().roles().get(role))
                        .map(RoleTracker::holders)
                        .orElse(ImmutableList.of()));
    }

    /** Schedules the plan, before the run. No node reads a message between the requests of one instant. */
    void schedule() {
        host.follow(judge.script());
        ImmutableList<FaultSchedule.Entry> faults = scenario.faults().entries();
        for (int fault : ContiguousSet.closedOpen(0, faults.size())) {
            FaultSchedule.Entry entry = faults.get(fault);
            host.at(entry.at().toNanos(), () -> begin(fault, entry));
            entry.lasting()
                    .ifPresent(lasting -> host.at(entry.at().plus(lasting).toNanos(), () -> end(fault, entry)));
        }
        ImmutableList<PlannedAction> workload = scenario.workload();
        Multimaps.index(
                        ContiguousSet.closedOpen(0, workload.size()),
                        request -> workload.get(request).at())
                .asMap()
                .forEach((at, requests) -> host.at(at.toNanos(), () -> requests.forEach(this::send)));
    }

    /** Sends the request with this position in the workload. */
    void send(int request) {
        carryOut(Act.REQUEST, request, scenario.workload().get(request).nodes());
    }

    private void begin(int position, FaultSchedule.Entry entry) {
        announce(Act.FAULT, position);
        switch (entry.fault().kind()) {
            case CRASH -> {
                List<Address> nodes = select(entry, host::isUp);
                carryOut(Act.CRASH, position, nodes);
                targets.onCrash(nodes);
                held.values().removeAll(nodes);
                held.putAll(position, nodes);
            }
            case RESTART -> {
                List<Address> nodes = select(entry, host::isCrashed);
                boolean keepsState = ((Fault.Restart) entry.fault()).keepsState();
                carryOut(keepsState ? Act.RESTART : Act.RESTART_WITHOUT_STATE, position, nodes);
                held.values().removeAll(nodes);
            }
            case PAUSE -> {
                List<Address> nodes = select(entry, host::isUp);
                carryOut(Act.PAUSE, position, nodes);
                held.putAll(position, nodes);
            }
            default -> throw new IllegalArgumentException("a live run cannot inject this fault: " + entry.text());
        }
    }

    /** Of overlapping pauses, the last to end resumes the node. */
    private void end(int position, FaultSchedule.Entry entry) {
        List<Address> released = held.removeAll(position).stream()
                .filter(node -> !held.containsValue(node))
                .toList();
        carryOut(entry.fault().kind() == FaultKind.PAUSE ? Act.RESUME : Act.RESTART, position, released);
        announce(Act.FAULT_END, position);
    }

    private List<Address> select(FaultSchedule.Entry entry, Predicate<String> isEligible) {
        Target target = ((Fault.OfNodes) entry.fault()).nodes();
        return targets.nodes(target, entry, Optional.empty()).stream()
                .filter(node -> isEligible.test(node.host()))
                .toList();
    }

    /** Every step needs a node, so the first node stands in for the host. */
    private void announce(Act act, int position) {
        carryOut(act, position, scenario.groups().get(0).addresses().subList(0, 1));
    }

    private void carryOut(Act act, int position, List<Address> nodes) {
        Input.Planned step = new Input.Planned(act, position);
        for (Address node : nodes) {
            judge.onPlanned(node.host(), host.carryOut(node.host(), step), step);
        }
    }
}
