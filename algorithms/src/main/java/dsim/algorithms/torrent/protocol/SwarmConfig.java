package dsim.algorithms.torrent.protocol;

import dsim.algorithm.Param;

/// A simulated peer.
public record SwarmConfig(
        SimulatedContent content,

        @Param(value = "has the file at the start", byDefault = "false")
        boolean seed,

        PeerConfig peer) {}
