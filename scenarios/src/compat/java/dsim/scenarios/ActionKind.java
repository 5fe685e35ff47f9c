package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import java.util.function.Function;

/** @deprecated use {@link dsim.algorithm.ActionDefinition} */
@Deprecated(since = "0.2.0")
public record ActionKind<M>(String name, String doc, ImmutableList<Field<?>> arguments, Function<Values, M> message) {}
