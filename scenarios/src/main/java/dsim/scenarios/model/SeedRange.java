package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import java.util.stream.LongStream;

/// Consecutive seeds.
///
/// @param size the number of seeds; at least 1
public record SeedRange(Seed first, long size) {

    private static final long SIZE_MAX = 10_000_000;

    /// Reads a range such as `1..30`, a number of seeds such as `30`, or one seed that is no decimal number.
    ///
    /// @throws IllegalArgumentException if the text is invalid; the message is shown to the user
    public static SeedRange parse(String text) {
        if (text.matches("0+")) {
            throw new IllegalArgumentException("expected at least one seed. For the seed 0, write 0..0");
        }
        String range = isCount(text) ? "1.." + text : text;
        int dots = range.indexOf("..");
        Seed first = Seed.parse(dots < 0 ? range : range.substring(0, dots));
        Seed last = dots < 0 ? first : Seed.parse(range.substring(dots + 2));
        long more = last.value() - first.value();
        if (Long.compareUnsigned(first.value(), last.value()) > 0) {
            throw new IllegalArgumentException("the range is reversed. Did you mean " + last + ".." + first + "?");
        } else if (Long.compareUnsigned(more, SIZE_MAX) >= 0) {
            throw new IllegalArgumentException("a sweep has at most " + SIZE_MAX + " seeds"
                    + (isCount(text) ? ". For this one seed, write " + last + ".." + last : ""));
        }
        return new SeedRange(first, more + 1);
    }

    /// Whether a text is a bare decimal number, which means the seeds from 1 to that number.
    public static boolean isCount(String text) {
        return text.matches("[0-9]+");
    }

    public ImmutableList<Seed> all() {
        return LongStream.range(0, size)
                .mapToObj(index -> Seed.of(first.value() + index))
                .collect(ImmutableList.toImmutableList());
    }
}
