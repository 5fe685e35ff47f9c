package dsim.actor;

/// Creates the actor of a node, at each start of the node.
///
/// @param <M> the message type
/// @param <T> the timer type
@FunctionalInterface
public interface ActorFactory<M, T> {

    /// Creates an actor, which may use the context from [Actor#onStart()] on.
    Actor<M, T> create(Context<M, T> context);
}
