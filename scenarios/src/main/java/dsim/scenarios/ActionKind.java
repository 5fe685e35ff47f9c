package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import java.util.function.Function;

/** @deprecated use {@link dsim.algorithm.ActionDefinition} */
@Deprecated
public record ActionKind<M>(String name, String doc, ImmutableList<Field<?>> arguments, Function<Values, M> message) {}
