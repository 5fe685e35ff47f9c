package dsim.algorithm.node;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Node;
import dsim.check.Failing;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The running nodes of one file in one run. Checks and metrics call the user's methods through this class.
final class RunningNodes implements StateSink, Failing {

    private final NodeClass type;
    private final Map<Address, NodeActor<?>> actors = new LinkedHashMap<>();
    private final Set<Address> started = new HashSet<>();
    private @Nullable ImmutableList<NodeActor<?>> inOrder;
    private @Nullable ImmutableList<Node<?>> nodes;
    private boolean haveBegun;
    private boolean hasEnded;
    private long nowNanos;
    private Optional<Failure> failure = Optional.empty();

    RunningNodes(NodeClass type) {
        this.type = type;
    }

    @Override
    public void on(TraceEvent event) {
        nowNanos = event.timeNanos();
        if (event.subject() instanceof NodeStep step && step.isFirst && isOwn(step)) {
            actors.put(event.node(), step.actor);
            started.add(event.node());
            haveBegun = started.size() >= step.actor.group.earliest();
            onChange();
        } else if (event.kind() == TraceEvent.Kind.CRASH && actors.remove(event.node()) != null) {
            onChange();
        }
    }

    private void onChange() {
        inOrder = null;
        nodes = null;
    }

    @Override
    public void onEndOfRun(long endNanos) {
        nowNanos = endNanos;
        hasEnded = true;
    }

    /// Another group of the scenario may run another file.
    boolean isOwn(NodeStep step) {
        return step.actor.group.type().equals(type);
    }

    /// Whether the nodes that start together at the beginning have all done so. A statement about all nodes would
    /// otherwise see only a part of their initial state.
    boolean haveBegun() {
        return haveBegun;
    }

    /// Whether the run is over, and no exception has left a node in the middle of a handler.
    boolean haveFinished() {
        return hasEnded && actors.values().stream().noneMatch(NodeActor::isHandling);
    }

    int count() {
        return actors.size();
    }

    Optional<NodeActor<?>> actorAt(Address node) {
        return Optional.ofNullable(actors.get(node));
    }

    /// The actors of the running nodes, in the order of the scenario.
    ImmutableList<NodeActor<?>> actors() {
        if (inOrder == null) {
            inOrder = ImmutableList.sortedCopyOf(Comparator.comparingInt(NodeActor::index), actors.values());
        }
        return inOrder;
    }

    /// Calls a static method with all running nodes. The result is empty if the method throws, which fails the run.
    Optional<Object> callWithAll(Method method) {
        if (nodes == null) {
            nodes = actors().stream().map(NodeActor::node).collect(ImmutableList.toImmutableList());
        }
        return call(method, TraceEvent.noNode(), null, new ArrayList<>(nodes)); // the method may sort its list
    }

    /// Calls a method of one node. The result is empty if the method throws, which fails the run.
    Optional<Object> callOf(NodeActor<?> actor, Method method) {
        return call(method, actor.address(), actor.node());
    }

    private Optional<Object> call(Method method, Address node, @Nullable Object target, Object... arguments) {
        LoopGuard.beginCheck();
        try {
            return Optional.of(method.invoke(target, arguments));
        } catch (InvocationTargetException e) {
            Throwable thrown = Failures.reportable(e.getTargetException());
            String message = "the method " + method.getName() + " threw " + thrown;
            failure = failure.or(() -> Optional.of(new Failure(nowNanos, node, message, thrown)));
            return Optional.empty();
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        } finally {
            LoopGuard.end();
        }
    }

    @Override
    public Optional<Failure> failure() {
        return failure;
    }
}
