package dsim.scenarios.run.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WorkerPoolTest {

    /// One processor becomes nine while the first task runs, and no task ends before all have begun.
    @Test
    void usesProcessorsThatJoinLate() {
        CountDownLatch running = new CountDownLatch(9);
        AtomicInteger begun = new AtomicInteger();
        List<Boolean> ranTogether = new ArrayList<>();

        WorkerPool.work(
                () -> running.getCount() == 9 ? 1 : 9,
                () -> Optional.of(begun.incrementAndGet()).filter(task -> task <= 9),
                _ -> {
                    running.countDown();
                    return Uninterruptibles.awaitUninterruptibly(running, Duration.ofMinutes(2));
                },
                (_, result) -> ranTogether.add(result));

        assertEquals(Collections.nCopies(9, true), ranTogether);
    }
}
