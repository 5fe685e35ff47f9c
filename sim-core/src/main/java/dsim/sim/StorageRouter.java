package dsim.sim;

import dsim.actor.Storage;
import dsim.random.Mix;
import dsim.trace.TraceDispatcher;
import dsim.trace.TraceEvent.Kind;
import org.jspecify.annotations.Nullable;

/// Passes the requests of nodes to their storages. An answer arrives 1 us after its request, and after all earlier
/// answers. A crash drops the answers on their way.
final class StorageRouter {

    private static final long ANSWER_NANOS = 1_000;

    private static final class NodeStorage {
        private final Storage<Object> storage;
        private long answeredAt;

        private NodeStorage(Storage<Object> storage) {
            this.storage = storage;
        }
    }

    /// The subject of an event: an answer on its way.
    private record Answer(int incarnation, Object message) {}

    private final Scheduler scheduler;
    private final TraceDispatcher trace;

    /// The storages, by the index of their node. Empty if no node has one.
    private @Nullable NodeStorage[] storages = {};

    StorageRouter(Scheduler scheduler, TraceDispatcher trace) {
        this.scheduler = scheduler;
        this.trace = trace;
    }

    void add(int node, int nodes, Storage<Object> storage) {
        if (storages.length == 0) {
            storages = new NodeStorage[nodes];
        }
        storages[node] = new NodeStorage(storage);
    }

    void send(SimNode node, Object request) {
        NodeStorage target = storages.length == 0 ? null : storages[node.index];
        if (target == null) {
            throw new IllegalStateException(node + " has no storage: its algorithm declares none");
        }
        long now = scheduler.now();
        long at = Math.max(now + ANSWER_NANOS, target.answeredAt + 1);
        trace.emit(Kind.STORAGE, now, node.address, request);
        target.storage.handle(request).ifPresent(answer -> {
            long id = Mix.finish(node.messageKey + Storage.ADDRESS.key() + at);
            target.answeredAt = at;
            scheduler.add(at, EventSlots.Kind.STORED, node.index, node.index, new Answer(node.incarnation, answer), id);
        });
    }

    /// Delivers an answer. A paused node receives it when it resumes.
    void deliver(SimNode node, Object subject) {
        Answer answer = (Answer) subject;
        if (node.incarnation != answer.incarnation || node.state == SimNode.State.DOWN) {
            return;
        }
        if (node.state == SimNode.State.PAUSED) {
            node.defer(() -> deliver(node, subject));
            return;
        }
        trace.emit(Kind.STORAGE, scheduler.now(), node.address, answer.message);
        node.onMessage(Storage.ADDRESS, answer.message);
    }
}
