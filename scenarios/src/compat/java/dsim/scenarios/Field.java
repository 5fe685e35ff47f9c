package dsim.scenarios;

import dsim.scenarios.schema.Parameter;
import java.util.Optional;

/** @deprecated use {@link dsim.algorithm.Param} */
@Deprecated(since = "0.2.0")
public record Field<T>(String name, Kind<T> kind, Optional<String> byDefault, String doc) {

    public static <T> Field<T> of(String name, Kind<T> kind, String byDefault, String doc) {
        return new Field<>(name, kind, Optional.of(byDefault), doc);
    }

    public static <T> Field<T> of(String name, Kind<T> kind, String doc) {
        return new Field<>(name, kind, Optional.empty(), doc);
    }

    Parameter<T> parameter() {
        return new Parameter<>(name, kind.type, byDefault, doc);
    }
}
