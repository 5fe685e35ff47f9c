package dsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A seeded test is one test, which is called with each seed. */
class EachSeedTest {

    private final List<Seed> called = new ArrayList<>();
    private List<Seed> expected = List.of();

    @Test
    void runsPinnedSeedsFirst() {
        ImmutableList<Seed> seeds = EachSeed.seeds(4, new long[] {99, 3}, Optional.empty());

        assertEquals(List.of(Seed.of(99), Seed.of(3), Seed.of(1), Seed.of(2), Seed.of(4)), seeds);
    }

    @Test
    void runsOnlyTheRequestedSeed() {
        ImmutableList<Seed> seeds = EachSeed.seeds(4, new long[] {99}, Optional.of("17"));

        assertEquals(List.of(Seed.of(17)), seeds);
    }

    @SeededTest(seeds = 2)
    void callsTheMethodWithEachSeed(Seed seed) {
        called.add(seed);
        expected = List.of(Seed.of(1), Seed.of(2));
    }

    @AfterEach
    void seedsWereCalled() {
        assertEquals(expected, called);
    }
}
