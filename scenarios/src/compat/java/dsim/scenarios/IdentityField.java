package dsim.scenarios;

/** @deprecated use {@link dsim.algorithm.Algorithm.Builder#identity} */
@Deprecated(since = "0.2.0")
public record IdentityField(String name, Between<Long> range, String doc) {}
