package dsim.scenarios;

/** @deprecated use {@link dsim.algorithm.Range} */
@Deprecated(since = "0.2.0")
public record Between<T extends Comparable<T>>(T low, T high) {

    public static <T extends Comparable<T>> Between<T> just(T value) {
        return new Between<>(value, value);
    }

    public boolean isOne() {
        return low.equals(high);
    }
}
