package dsim.testkit;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Lets a slow test try a sample of its inputs in a quick build, and all of them in a more thorough build.
///
/// Maven names the build in the property `test.depth`: `basic`, `proofs` or `release`. Without that property, as in an
/// IDE, tests try all inputs.
public enum Sample {
    /// A sample in `mvn verify`, and all inputs in `.ci/run`.
    BEFORE_PROOFS("basic"),

    /// A sample in `mvn verify` and `.ci/run`, and all inputs in `.ci/release`.
    BEFORE_RELEASE("basic|proofs");

    private static final int COUNT_MIN = 5;

    private final String depths;

    Sample(String depths) {
        this.depths = depths;
    }

    /// Whether this build tries only a sample.
    public boolean isTaken() {
        return isTakenAt(System.getProperty("test.depth", "release"));
    }

    boolean isTakenAt(String depth) {
        return depth.matches(depths);
    }

    /// The number of seeds or other random inputs to try. A sample has a fifth of them, but no fewer than five.
    public int of(int count) {
        return of(count, fifthOf(count));
    }

    /// The full size, or the given smaller size in a sample.
    public int of(int full, int sample) {
        return isTaken() ? sample : full;
    }

    /// The inputs to try. A sample has the first input, and then advances by this step.
    public <T> List<T> every(int step, List<T> inputs) {
        return IntStream.iterate(0, index -> index < inputs.size(), index -> index + of(1, step))
                .mapToObj(inputs::get)
                .toList();
    }

    /// Like [#every(int, List)].
    public <T> List<T> every(int step, Stream<T> inputs) {
        return every(step, inputs.toList());
    }

    static int fifthOf(int count) {
        return Math.min(count, Math.max(COUNT_MIN, count / 5));
    }
}
