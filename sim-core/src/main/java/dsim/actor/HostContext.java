package dsim.actor;

import java.util.Optional;

/// A [Context] with the services that only dsim's own actors use. Every host implements this interface. The defaults
/// are the answers of a host that runs all nodes and has no real sockets, such as the simulator.
public interface HostContext<M, T> extends Context<M, T> {

    /// Returns the context that a host has given to an actor, with all its services.
    static <M, T> HostContext<M, T> of(Context<M, T> context) {
        return (HostContext<M, T>) context;
    }

    /// During [Actor#onDisconnect], the true cause if a live host knows more than the reason says.
    default Optional<DisconnectCause> disconnectCause() {
        return Optional.empty();
    }

    @Override
    default String describe(DisconnectReason reason) {
        return DisconnectCause.describe(reason, disconnectCause());
    }

    /// Whether other processes run a part of this node's scenario. They may have been running for long, even if this
    /// node has no restored state, and they may have been started with other options.
    default boolean hasOtherProcesses() {
        return false;
    }

    /// Whether the actor should allow for [other processes][#hasOtherProcesses], for example by calling a server again
    /// that has not started yet. It is false in the replay of a recording without a [#processBase], because the
    /// recorded actors did not adapt.
    default boolean adaptsToOtherProcesses() {
        return processBase() > 0;
    }

    /// If [#adaptsToOtherProcesses], a number that is far greater in each new process of this node, and otherwise 0.
    default long processBase() {
        return 0;
    }

    /// Sets the timer that fires when a live run ends, so that the node can say goodbye. The node gets no answer, and
    /// the simulator never fires this timer.
    default void setFinalTimer(T timer) {}
}
