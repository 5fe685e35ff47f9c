package dsim.scenarios;

import dsim.check.Condition;
import java.util.function.Function;

/** @deprecated use {@link dsim.algorithm.CheckDefinition} */
@Deprecated(since = "0.2.0")
public record Check(String name, String doc, Function<Scenario, Condition> condition) {}
