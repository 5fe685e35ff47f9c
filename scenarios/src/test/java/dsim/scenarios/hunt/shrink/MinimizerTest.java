package dsim.scenarios.hunt.shrink;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.DiscreteDomain;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class MinimizerTest {

    private static final ImmutableList<Integer> ITEMS = ContiguousSet.create(
                    Range.closedOpen(0, 64), DiscreteDomain.integers())
            .asList();

    @Test
    void findsTheMinimumWithFewTrials() {
        for (long seed = 1; seed <= 200; seed++) {
            Rng rng = new Rng(StreamKey.of(Seed.of(seed), "items"));
            ImmutableList<Integer> needed =
                    ImmutableList.sortedCopyOf(rng.shuffled(ITEMS).subList(0, rng.below(4)));
            AtomicInteger trials = new AtomicInteger();

            ImmutableList<Integer> minimal = ListMinimizer.minimal(ITEMS, part -> {
                trials.incrementAndGet();
                return part.containsAll(needed);
            });

            assertEquals(needed, minimal, "seed " + seed);
            assertTrue(trials.get() <= 60, () -> trials + " trials");
        }
    }

    /** Either 1 and 2 are enough, or 3. */
    @Test
    void keepsNothingThatCanBeRemoved() {
        ImmutableList<Integer> minimal =
                ListMinimizer.minimal(ITEMS, part -> part.contains(3) || part.containsAll(ImmutableSet.of(1, 2)));

        assertTrue(minimal.equals(ImmutableList.of(3)) || minimal.equals(ImmutableList.of(1, 2)), minimal::toString);
    }
}
