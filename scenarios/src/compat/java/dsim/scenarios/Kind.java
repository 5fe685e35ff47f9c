package dsim.scenarios;

import dsim.scenarios.schema.ValueType;

/** @deprecated use the type of a component with {@link dsim.algorithm.Param} */
@Deprecated(since = "0.2.0")
public class Kind<T> {

    final ValueType<T> type;

    Kind(ValueType<T> type) {
        this.type = type;
    }
}
