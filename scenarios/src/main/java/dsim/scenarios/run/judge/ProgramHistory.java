package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.check.Expectation;
import dsim.check.Linearizable;
import dsim.check.Operation;
import dsim.check.Verdict;
import dsim.node.Behaviour;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramObservation.OpenAttempt;
import dsim.scenarios.program.ProgramSettings;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The check `linearizable` for programs, whose clients may repeat a rejected write without saying so. If dsim cannot
/// know whether a client has done that, it judges both histories. The check passes or fails only if both have the same
/// verdict.
final class ProgramHistory implements Expectation, StateSink {

    /// Takes the place of a rejection that is left out, because a verdict quotes operations by their positions.
    private static final Operation NO_OPERATION = new Operation.Failed(Long.MIN_VALUE);

    private record Caller(Address node, long id) {}

    private record Step(Caller caller, long atNanos, Operation operation) {}

    private final String name;
    private final Linearizable.Model model;
    private final List<Step> steps = new ArrayList<>();
    private final Set<Caller> declarations = new HashSet<>();
    private final Map<Caller, OpenAttempt> attempts = new HashMap<>();

    private ProgramHistory(String name, Linearizable.Model model) {
        this.name = name;
        this.model = model;
    }

    /// Returns the check that suits the clients of a scenario.
    static Expectation orPlain(Scenario scenario, String name, Linearizable.Model model) {
        boolean countsAttempts =
                ProgramSettings.anyIn(scenario, settings -> settings.edition().has(Behaviour.COUNTED_ATTEMPTS));
        return countsAttempts ? new ProgramHistory(name, model) : new Linearizable(name, model);
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Operation operation && event.kind() == TraceEvent.Kind.OBSERVATION) {
            Caller caller = new Caller(event.node(), operation.id());
            steps.add(new Step(caller, event.timeNanos(), operation));
            if (operation instanceof Operation.Done) {
                attempts.remove(caller);
            }
        } else if (event.subject() instanceof ProgramObservation.Declares declares) {
            declarations.add(new Caller(event.node(), declares.id()));
        } else if (event.subject() instanceof ProgramObservation.Attempted attempted) {
            attempts.put(new Caller(event.node(), attempted.id()), attempted.attempt());
        }
    }

    @Override
    public Verdict verdict(long endNanos) {
        Verdict strict = certain().verdict(endNanos);
        if (strict.holds() || strict.evaluated() == 0 || !attempts.containsValue(OpenAttempt.POSSIBLE)) {
            return strict;
        }
        Verdict lenient = history(attempt -> attempt != OpenAttempt.NONE).verdict(endNanos);
        if (!lenient.holds()) {
            return lenient;
        }
        return new Verdict(
                        name,
                        true,
                        0,
                        strict.atNanos(),
                        strict.node(),
                        "a rejected write took effect, but its client may have sent it again. Otherwise, "
                                + strict.explanation(),
                        Optional.empty(),
                        ImmutableList.of(),
                        true)
                .advising(
                        "If the client never repeats a rejected write, the store is wrong. If it does, remove the rule with 'fail'");
    }

    /// The history with only the attempts that are certain.
    Linearizable certain() {
        return history(attempt -> attempt == OpenAttempt.CERTAIN);
    }

    /// The history in which the selected rejected writes count as timeouts.
    private Linearizable history(Predicate<OpenAttempt> isTimeout) {
        Linearizable history = new Linearizable(
                name,
                model,
                begin -> declarations.contains(new Caller(begin.node(), ((Operation) begin.subject()).id())));
        for (Step step : steps) {
            boolean isLeftOut = step.operation instanceof Operation.Failed
                    && isTimeout.test(attempts.getOrDefault(step.caller, OpenAttempt.NONE));
            history.on(new TraceEvent()
                    .set(
                            TraceEvent.Kind.OBSERVATION,
                            step.atNanos,
                            step.caller.node,
                            isLeftOut ? NO_OPERATION : step.operation));
        }
        return history;
    }
}
