package dsim.algorithm.node;

import dsim.actor.Address;
import dsim.check.Condition;
import dsim.check.Judged;
import dsim.document.Numbers;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A user's method as a condition. The method is called only between handlers, and only if its result is needed. A
/// method of one node is called again only after a step of that node.
///
/// If the method throws an exception, [RunningNodes] fails the run, and this condition has no verdict.
final class MethodCheck implements Condition, StateSink {

    private final Method method;
    private final RunningNodes running;
    private final boolean isOfAllNodes;

    /// The nodes that have made a step or crashed since the method was last called.
    private final Set<Address> changed = new LinkedHashSet<>();

    /// The explanation for each node at which the method is false. A static method has at most one explanation.
    private final SequencedMap<Address, String> violations = new LinkedHashMap<>();

    /// The most nodes that the method has been called for at one time.
    private int examined;

    private boolean hasThrown;

    /// The step after which a static method is called; null if there were several steps since its last call.
    private @Nullable NodeStep onlyStep;

    MethodCheck(Method method, RunningNodes running) {
        this.method = method;
        this.running = running;
        this.isOfAllNodes = Modifier.isStatic(method.getModifiers());
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof NodeStep || event.kind() == TraceEvent.Kind.CRASH) {
            onlyStep = changed.isEmpty() && event.subject() instanceof NodeStep step ? step : null;
            changed.add(isOfAllNodes ? TraceEvent.noNode() : event.node());
        }
    }

    private void update() {
        if (changed.isEmpty()) {
            return;
        }
        for (Address node : changed) {
            if (isOfAllNodes) {
                violations.clear();
                examineAll();
            } else {
                violations.remove(node);
                running.actorAt(node).ifPresent(this::examine);
            }
        }
        changed.clear();
    }

    private void examineAll() {
        if (hasThrown || !running.haveBegun() || running.count() == 0) {
            return;
        }
        Optional<NodeStep> cause = Optional.ofNullable(examined > 0 ? onlyStep : null);
        if (isFalse(running.callWithAll(method))) {
            violations.put(
                    cause.map(step -> step.actor.address()).orElse(TraceEvent.noNode()),
                    method.getName() + " is false"
                            + cause.map(step -> " after a step of " + withFields(step))
                                    .orElse(""));
        }
    }

    private void examine(NodeActor<?> actor) {
        NodeStep step = actor.latest;
        if (!hasThrown && step != null && isFalse(running.callOf(actor, method))) {
            violations.put(actor.address(), method.getName() + " is false at " + withFields(step));
        }
    }

    private static String withFields(NodeStep step) {
        String fields = NodeStep.line(step.fields());
        return step.actor.address().name() + (fields.isEmpty() ? "" : ", which has " + fields);
    }

    private boolean isFalse(Optional<Object> result) {
        examined = Math.max(examined, running.count());
        hasThrown = result.isEmpty();
        return result.equals(Optional.of(false));
    }

    @Override
    public boolean holds() {
        update();
        return violations.isEmpty();
    }

    @Override
    public String explanation() {
        if (!holds()) {
            int others = violations.size() - 1;
            return violations.firstEntry().getValue()
                    + (others == 0 ? "" : "; it is also false at " + Numbers.counted(others, "other node"));
        } else if (hasThrown) {
            return method.getName() + " has thrown an exception";
        } else if (examined == 0) {
            return method.getName() + " was not called, because "
                    + (running.count() == 0 ? "no node runs" : "some nodes have not started");
        }
        return method.getName() + " is true for " + Numbers.counted(examined, "node");
    }

    @Override
    public Optional<Judged> judged() {
        update();
        return Optional.of(new Judged(hasThrown ? 0 : examined, "node"));
    }

    @Override
    public Address node() {
        return holds() ? TraceEvent.noNode() : violations.firstEntry().getKey();
    }
}
