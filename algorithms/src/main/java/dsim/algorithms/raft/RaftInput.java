package dsim.algorithms.raft;

import dsim.algorithm.Param;

/// The inputs of a Raft node: messages, and requests of its own clients, which do not travel over the network.
public sealed interface RaftInput permits RaftMessage, RaftInput.Put, RaftInput.Get {
    record Put(
            @Param("the key") String key,
            @Param("the value") String value) implements RaftInput {}

    record Get(@Param("the key") String key) implements RaftInput {}
}
