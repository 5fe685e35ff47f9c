package dsim.scenarios;

/** @deprecated use {@link dsim.algorithm.Algorithm.Builder#identity} */
@Deprecated
public record IdentityField(String name, Between<Long> range, String doc) {}
