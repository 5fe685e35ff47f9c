package dsim.live;

import dsim.actor.Storage;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Handles the requests to the storages of a host, in their order. If it falls behind, nodes have to wait, and so do
/// the peers that send to them: the amount of data in memory is limited.
///
/// All actors pause when 1,024 requests are waiting. If a storage fails, the run ends.
final class StorageThread {

    private static final int PENDING_MAX = 1024;
    private static final long GRACE_SECONDS = 5;

    private final Consumer<Throwable> failed;
    private final Map<LiveNode, Storage<Object>> storages = new HashMap<>();
    private final Semaphore free = new Semaphore(PENDING_MAX);
    private final ExecutorService thread =
            Executors.newFixedThreadPool(1, new DefaultThreadFactory("dsim-storage", true));

    /// No storages yet. All callbacks run on the storage thread.
    ///
    /// @param failed receives exceptions of storages
    StorageThread(Consumer<Throwable> failed) {
        this.failed = failed;
    }

    void add(LiveNode node, Storage<Object> storage) {
        storages.put(node, storage);
    }

    /// Handles a request later.
    void handle(LiveNode node, Object request, Consumer<Object> answered) {
        Storage<Object> storage = storages.get(node);
        if (storage == null) {
            throw new IllegalStateException(node + " has no storage");
        }
        free.acquireUninterruptibly();
        thread.execute(() -> {
            try {
                storage.handle(request).ifPresent(answered);
            } catch (RuntimeException | Error thrown) {
                failed.accept(thrown);
            } finally {
                free.release();
            }
        });
    }

    /// Waits for the requests made so far.
    void close() {
        thread.shutdown();
        try {
            if (!thread.awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS)) {
                thread.shutdownNow();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
