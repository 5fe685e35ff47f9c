package dsim.scenarios;

import com.google.common.collect.ImmutableMap;

/** @deprecated use a record whose components have {@link dsim.algorithm.Param} */
@Deprecated(since = "0.2.0")
public record Values(dsim.scenarios.schema.Values current) {

    public static Values none() {
        return new Values(new dsim.scenarios.schema.Values(ImmutableMap.of()));
    }

    public <T> T get(Field<T> field) {
        return current.get(field.parameter());
    }
}
