package dsim.algorithm.node;

import com.google.common.base.Throwables;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Node;
import dsim.codec.Copies;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The actor around one start of a [Node]. After each handler, it stores the persistent fields and emits a [NodeStep].
final class NodeActor<M> implements Actor<M, Object> {

    final NodeGroup group;

    private final Context<M, Object> host;
    private final GuardedContext<M> context;

    /// It is created in the first handler, so that an exception of its constructor fails the run.
    private @Nullable Node<M> node;

    private PersistentFields.@Nullable Encoded stored;

    /// The step after which the node has its present fields; null during a handler.
    @Nullable
    NodeStep latest;

    /// The values of the fields in the latest step that somebody has looked at.
    @Nullable
    Object[] seen = {};

    NodeActor(NodeGroup group, Context<M, Object> host) {
        this.group = group;
        this.host = host;
        this.context = new GuardedContext<>(group, host);
    }

    Node<M> node() {
        return Objects.requireNonNull(node);
    }

    int index() {
        return context.index();
    }

    /// The node's address in the events of a run, whether simulated or live.
    Address address() {
        return context.self().simulated();
    }

    /// Whether a handler has not finished, so that the fields may contradict each other.
    boolean isHandling() {
        return context.isHandling;
    }

    @Override
    public void onStart() {
        step(() -> {
            node = group.type().create(context, group.context().config());
            if (host.restoredState().orElse(null) instanceof PersistentFields.Encoded restored) {
                group.type().persistentFields().restore(node, restored);
                stored = restored;
            }
            node.onStart();
        });
    }

    @Override
    public void onMessage(Address from, M message) {
        step(() -> node().onMessage(from, Copies.of(message)));
    }

    @Override
    public void onTimer(Object timer) {
        step(() -> node().onTimer(Copies.of(timer)));
    }

    private void step(Runnable handler) {
        boolean isFirst = node == null;
        latest = null;
        context.isHandling = true;
        LoopGuard.beginHandler();
        try {
            handler.run();
        } catch (RuntimeException | Error thrown) {
            Throwables.throwIfUnchecked(Failures.reportable(thrown));
        } finally {
            LoopGuard.end();
        }
        storePersistentFields();
        context.isHandling = false;
        latest = new NodeStep(this, isFirst);
        host.emit(latest);
    }

    private void storePersistentFields() {
        PersistentFields fields = group.type().persistentFields();
        if (!fields.isEmpty()) {
            PersistentFields.Encoded present = fields.encode(node());
            if (!present.equals(stored)) {
                stored = present;
                host.persist(present);
            }
        }
    }
}
