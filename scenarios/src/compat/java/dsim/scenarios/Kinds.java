package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.random.Seed;
import dsim.scenarios.schema.ValueTypes;
import java.time.Duration;
import java.util.Optional;

/** @deprecated use the type of a component with {@link dsim.algorithm.Param} */
@Deprecated(since = "0.2.0")
public final class Kinds {

    public static final Scalar<Duration> DURATION = new Scalar<>(ValueTypes.DURATION);
    public static final Scalar<Duration> SIGNED_DURATION = new Scalar<>(ValueTypes.SIGNED_DURATION);
    public static final Scalar<Double> RATIO = new Scalar<>(ValueTypes.RATIO);
    public static final Scalar<Long> SIZE = new Scalar<>(ValueTypes.SIZE);
    public static final Scalar<Long> RATE = new Scalar<>(ValueTypes.RATE);
    public static final Scalar<Long> DRIFT = new Scalar<>(ValueTypes.DRIFT);
    public static final Scalar<Seed> SEED = new Scalar<>(ValueTypes.SEED);
    public static final Scalar<Long> WHOLE_NUMBER = new Scalar<>(ValueTypes.WHOLE_NUMBER);
    public static final Scalar<Double> NUMBER = new Scalar<>(ValueTypes.NUMBER);
    public static final Scalar<String> TEXT = new Scalar<>(ValueTypes.TEXT);
    public static final Scalar<Boolean> TRUTH = new Scalar<>(ValueTypes.BOOLEAN);
    public static final Kind<Address> PEER = new Kind<>(ValueTypes.NODE);
    public static final Kind<ImmutableList<Address>> PEERS = new Kind<>(ValueTypes.NODES);

    private Kinds() {}

    public static Scalar<Integer> count(int least, int most) {
        return new Scalar<>(ValueTypes.count(least, most));
    }

    public static <T extends Comparable<T>> Scalar<T> atLeast(Scalar<T> kind, String least) {
        return new Scalar<>(ValueTypes.atLeast(kind.scalar, least));
    }

    public static <T extends Comparable<T>> Scalar<T> atMost(Scalar<T> kind, String most) {
        return new Scalar<>(ValueTypes.atMost(kind.scalar, most));
    }

    public static <E extends Enum<E>> Scalar<E> oneOf(Class<E> type) {
        return new Scalar<>(ValueTypes.oneOf(type));
    }

    public static <T> Scalar<T> oneOf(ImmutableMap<String, T> words) {
        return new Scalar<>(ValueTypes.oneOf(words));
    }

    public static <T extends Comparable<T>> Scalar<Between<T>> range(Scalar<T> kind) {
        return new Scalar<>(
                ValueTypes.range(kind.scalar).map("a range", range -> new Between<>(range.low(), range.high())));
    }

    public static <T> Kind<ImmutableList<T>> list(Kind<T> kind) {
        return new Kind<>(ValueTypes.list(kind.type));
    }

    public static <T> Kind<Optional<T>> maybe(Kind<T> kind) {
        return new Kind<>(ValueTypes.maybe(kind.type));
    }
}
