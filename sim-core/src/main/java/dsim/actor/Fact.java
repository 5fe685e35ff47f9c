package dsim.actor;

/** @deprecated use {@link Observation} */
@Deprecated
public interface Fact extends Observation {}
