package dsim.scenarios.run;

import com.google.common.collect.Comparators;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.judge.Ending;
import dsim.scenarios.run.judge.Goals;
import dsim.sim.ActorFailedException;
import dsim.sim.LimitReachedException;
import dsim.sim.Simulation;
import dsim.sim.socket.Program;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// Advances a simulation until the scenario's key `stop` says that the run is over, or something aborts it.
final class SimulationDriver {

    /// How often a run that stops at a failure looks for one.
    private static final int LOOKS = 50;

    private final Scenario scenario;
    private final RunEvaluator evaluator;
    private final boolean stopsAtFailure;
    private boolean needsMoreTime;

    SimulationDriver(Scenario scenario, RunEvaluator evaluator, boolean stopsAtFailure) {
        this.scenario = scenario;
        this.evaluator = evaluator;
        this.stopsAtFailure = stopsAtFailure;
    }

    /// Runs the simulation, and lets the evaluator judge it. An actor's exception, a limit or an interruption ends the
    /// run early, and becomes one more failed check.
    RunResult runToEnd(Simulation simulation, int plannedFaults) {
        evaluator.follow(simulation::faultReport);
        Ending ending;
        Optional<Abort> abort = Optional.empty();
        try {
            ending = advance(simulation);
            simulation.programs().forEach(Program::onEndOfRun);
        } catch (ActorFailedException e) {
            ending = Ending.EXCEPTION;
            Throwable thrown = Objects.requireNonNull(e.getCause());
            abort = Optional.of(Abort.ofActor(e.at().toNanos(), e.node(), String.valueOf(e.getMessage()), thrown));
        } catch (LimitReachedException e) {
            ending = e.isOfTotalEvents() ? Ending.EVENT_LIMIT : Ending.OTHER_LIMIT;
            abort = Optional.of(
                    e.isOfTotalEvents() ? EventLimit.abort(scenario, e) : abort(ScenarioRun.WITHIN_LIMITS, e.at(), e));
        } catch (RunStoppedException e) {
            ending = Ending.INTERRUPTED;
            abort = Optional.of(abort(ScenarioRun.NOT_STOPPED, simulation.elapsed(), e));
        }
        return evaluator.finish(simulation.elapsed().toNanos(), simulation.faultReport(), plannedFaults, ending, abort);
    }

    private static Abort abort(String check, Duration at, RuntimeException cause) {
        return Abort.of(check, at.toNanos(), TraceEvent.noNode(), String.valueOf(cause.getMessage()));
    }

    /// Whether the run has reached its latest end while the nodes were still making progress.
    boolean needsMoreTime() {
        return needsMoreTime;
    }

    private Ending advance(Simulation simulation) {
        Optional<Duration> period = scenario.stop().at();
        boolean isIdle = true;
        if (period.isEmpty() && scenario.stop().latest().isPresent()) {
            isIdle = simulation.runUntilQuiescent(scenario.stop().latest().get());
        } else if (period.isEmpty()) {
            simulation.runUntilQuiescent();
        } else if (stopsAtFailure && failsEarly(simulation, period.get())) {
            return Ending.AT_FAILURE;
        } else {
            isIdle = runUntilDone(simulation, period.get());
        }
        return Ending.at(simulation.elapsed(), scenario.stop(), isIdle);
    }

    /// Runs for one period, and for further periods while the scenario allows them and its task is not done. Returns
    /// whether no event is pending at the end.
    private boolean runUntilDone(Simulation simulation, Duration period) {
        Duration latest = scenario.stop().latest().orElse(period);
        Duration lastTenth = latest.minus(latest.dividedBy(10));
        Goals goals = evaluator.goals();
        Duration end = Duration.ZERO;
        boolean isIdle;
        boolean hasSucceeded = false;
        boolean isOver;
        do {
            end = Comparators.min(end.plus(period), latest);
            if (scenario.stop().latest().isPresent() && end.compareTo(lastTenth) > 0) {
                simulation.runUntil(Comparators.max(lastTenth, simulation.elapsed()));
                goals.noteProgress();
            }
            isIdle = simulation.runUntil(end);
            // A verdict at the first success would favour luck, since that moment was chosen because the goals held.
            boolean isRecheck = hasSucceeded;
            hasSucceeded = isDone(goals, end);
            isOver = isRecheck || (hasSucceeded && (!goals.areRechecked() || end.equals(period)));
        } while (end.compareTo(latest) < 0 && !isOver);
        needsMoreTime = !isIdle && !evaluator.hasFailed() && goals.areComingCloser();
        return isIdle;
    }

    private boolean isDone(Goals goals, Duration now) {
        return scenario.stop().latest().isPresent()
                && scenario.nodesStartingAfter(now.minusNanos(1)) == 0
                && goals.areReached()
                && !(goals.areRechecked() && goals.expectMoreWork());
    }

    private boolean failsEarly(Simulation simulation, Duration period) {
        for (int look = 1; look < LOOKS && !evaluator.hasFailed(); look++) {
            simulation.runUntil(period.dividedBy(LOOKS).multipliedBy(look));
        }
        return evaluator.hasFailed();
    }
}
