package dsim.scenarios.run.cluster;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.util.concurrent.Uninterruptibles;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.seeds.WorkerPool;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class ClusterExecutorTest {

    private static final int PROCESSORS = 9;

    /// One processor, and eight more once it has a task. Tasks end when all processors have one.
    private static final class Growing implements Cluster {
        private final CountDownLatch idle = new CountDownLatch(PROCESSORS);

        @Override
        public int processors() {
            return idle.getCount() == PROCESSORS ? 1 : PROCESSORS;
        }

        @Override
        public byte[] execute(Task task) {
            idle.countDown();
            if (!Uninterruptibles.awaitUninterruptibly(idle, Duration.ofMinutes(2))) {
                throw new AssertionError(idle.getCount() + " processors stay idle");
            }
            return task.call(Path::of);
        }

        @Override
        public void send(Path file) {}

        @Override
        public void close() {}
    }

    @Test
    void keepsAWorkerBusyThatJoinsWhileTasksAreRunning() {
        Cluster cluster = new Growing();
        ClusterExecutor executor = new ClusterExecutor(cluster, Path.of(""), () -> false);
        Iterator<Cluster.Task> tasks =
                Collections.<Cluster.Task>nCopies(PROCESSORS, _ -> new byte[1]).iterator();
        List<byte[]> results = new ArrayList<>();

        WorkerPool.<Cluster.Task, byte[]>work(
                executor::jobs,
                () -> tasks.hasNext() ? Optional.of(tasks.next()) : Optional.empty(),
                cluster::execute,
                (_, result) -> results.add(result));

        assertEquals(PROCESSORS, results.size());
    }

    /// The report finds the user's line in the stack traces of the causes.
    @Test
    void keepsTheTextAndTheStackTraceOfAWorkersException() {
        String definition = "{stop: {at: 1s}, nodes: {p: {run: bully}}}";
        Throwable original = new IllegalArgumentException("inner");
        RunBatch<String> batch = RunBatch.of(
                Scenario.parse(definition), definition, Optional.empty(), ImmutableList.of(Seed.of(1)), (_, _) -> {
                    throw new IllegalStateException("outer", original);
                });

        Throwable copy = Throwables.getRootCause(
                assertThrows(IllegalStateException.class, () -> batch.extracts(batch.call(Path::of))));

        assertEquals("java.lang.IllegalArgumentException: inner", copy.toString());
        assertArrayEquals(original.getStackTrace(), copy.getStackTrace());
    }
}
