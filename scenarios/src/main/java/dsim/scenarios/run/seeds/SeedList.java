package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableMap;
import dsim.random.Seed;

/// The seeds of a sweep: consecutive numbers, or an explicit list.
///
/// @param size the number of seeds, at least 1
/// @param given the explicit seeds with their source text, such as `su:1234567`; empty if the seeds are consecutive
public record SeedList(Seed first, long size, ImmutableMap<Seed, String> given) {

    /// Checks that the list is not empty.
    public SeedList {
        if (size < 1) {
            throw new IllegalArgumentException("a sweep needs at least one seed");
        }
    }

    /// Consecutive numbers.
    public static SeedList range(Seed first, long size) {
        return new SeedList(first, size, ImmutableMap.of());
    }

    /// An explicit list of seeds with their source text.
    public static SeedList of(ImmutableMap<Seed, String> given) {
        return new SeedList(given.keySet().stream().findFirst().orElse(Seed.of(0)), given.size(), given);
    }

    /// The seed at an index, from 0.
    public Seed get(long index) {
        return given.isEmpty()
                ? Seed.of(first.value() + index)
                : given.keySet().asList().get((int) index);
    }

    /// The source text of a seed.
    public String text(Seed seed) {
        return given.getOrDefault(seed, seed.toString());
    }

    /// The seeds in short, such as `1..30`.
    @Override
    public String toString() {
        if (size == 1) {
            return text(first);
        }
        return text(first) + (given.isEmpty() ? ".." : ", ..., ") + text(get(size - 1));
    }
}
