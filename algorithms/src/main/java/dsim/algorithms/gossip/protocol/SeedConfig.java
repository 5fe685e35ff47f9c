package dsim.algorithms.gossip.protocol;

import dsim.algorithm.Param;
import dsim.codec.Transport;
import java.time.Duration;
import java.util.Optional;

/// How a seed of the gossip network behaves.
///
/// Without a `listLimit`, N newcomers receive about N²/2 entries in all.
public record SeedConfig(
        @Param(
                value = "maximum entries of a peer list, random for each newcomer",
                absent = "unlimited",
                min = "1",
                max = "1000000")
        Optional<Integer> listLimit,

        @Param(
                value = "time without changes before a seed reports its list to the checks",
                byDefault = "5s",
                min = "1ns")
        Duration reportAfter,

        @Param(value = "datagrams can be lost or reordered; streams only delay", byDefault = "datagram")
        Transport.Kind transport) {}
