package dsim.actor;

import java.util.Optional;

/// Data that a node keeps outside its actor, such as files on disk. The actor sends requests to [#ADDRESS] and receives
/// the answers from there, in the order of the requests. A storage belongs to one node and survives its crashes.
///
/// [Blob]s carry the data, so that a simulation and a recording need none of the bytes.
///
/// @param <M> the message type of the actor
@FunctionalInterface
public interface Storage<M> {

    /// The address at which a node reaches its local storage.
    Address ADDRESS = Address.of("storage", 0);

    /// Handles a request, and returns the answer if there is one. A live host calls this on a thread of its own, where
    /// it may wait for a disk; one request of a node at a time.
    Optional<M> handle(M request);
}
