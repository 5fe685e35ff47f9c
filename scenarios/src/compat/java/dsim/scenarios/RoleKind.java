package dsim.scenarios;

import dsim.check.RoleTracker;
import java.util.function.Supplier;

/** @deprecated use {@link dsim.algorithm.RoleDefinition} */
@Deprecated(since = "0.2.0")
public record RoleKind(String name, String doc, Supplier<RoleTracker> tracker) {}
