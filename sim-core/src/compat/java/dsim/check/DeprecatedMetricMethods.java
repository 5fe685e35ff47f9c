package dsim.check;

import com.google.common.collect.ImmutableMap;
import java.util.OptionalDouble;

/** The methods that a {@link Metric} may override in place of {@link Metric#measurement}. */
public interface DeprecatedMetricMethods {

    /** @deprecated use {@link Measurement#samples} */
    @Deprecated(since = "0.2.0")
    default long samples() {
        throw new IllegalStateException(getClass().getName() + " must override measurement()");
    }

    /** @deprecated use {@link Measurement#value} */
    @Deprecated(since = "0.2.0")
    default OptionalDouble value() {
        return OptionalDouble.empty();
    }

    /** @deprecated use {@link Measurement#isParted} */
    @Deprecated(since = "0.2.0")
    default boolean isParted() {
        return !parts().isEmpty();
    }

    /** @deprecated use {@link Measurement#parts} */
    @Deprecated(since = "0.2.0")
    default ImmutableMap<String, Double> parts() {
        return ImmutableMap.of();
    }
}
