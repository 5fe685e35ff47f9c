package dsim.algorithms.torrent.swarm;

import dsim.algorithm.Param;
import java.time.Duration;

/** How a tracker behaves. */
public record TrackerConfig(
        @Param(value = "interval between the announcements of a peer", byDefault = "10s", min = "1s")
        Duration announceEvery,

        @Param(value = "lists a silent peer for this long, and at least three intervals", byDefault = "0s")
        Duration keepFor) {}
