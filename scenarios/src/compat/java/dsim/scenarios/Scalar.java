package dsim.scenarios;

import java.util.Optional;
import java.util.function.UnaryOperator;

/** @deprecated use the type of a component with {@link dsim.algorithm.Param} */
@Deprecated(since = "0.2.0")
public final class Scalar<T> extends Kind<T> {

    final dsim.scenarios.schema.Scalar<T> scalar;

    Scalar(dsim.scenarios.schema.Scalar<T> scalar) {
        super(scalar);
        this.scalar = scalar;
    }

    public Scalar<T> where(UnaryOperator<T> check) {
        return new Scalar<>(scalar.where(check));
    }

    public Scalar<Optional<T>> orNever() {
        return orNone("never");
    }

    public Scalar<Optional<T>> orNone(String word) {
        return new Scalar<>(scalar.orNone(word));
    }

    public T parse(String text) {
        return scalar.parse(text);
    }
}
