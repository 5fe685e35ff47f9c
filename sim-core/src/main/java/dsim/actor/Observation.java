package dsim.actor;

/// An event that an actor emits for checks and metrics, such as "I am the leader". Implementations are records. Metrics
/// and checks read observations and host events, never the fields of an actor, so that they also work on live and
/// recorded runs.
public interface Observation {}
