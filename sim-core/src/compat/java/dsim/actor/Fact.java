package dsim.actor;

/** @deprecated use {@link Observation} */
@Deprecated(since = "0.2.0")
public interface Fact extends Observation {}
