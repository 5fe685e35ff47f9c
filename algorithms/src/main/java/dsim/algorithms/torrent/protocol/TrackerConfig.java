package dsim.algorithms.torrent.protocol;

import dsim.algorithm.Param;
import java.time.Duration;

/// How a tracker behaves.
public record TrackerConfig(
        @Param(value = "interval between the announcements of a peer", byDefault = "10s", min = "1s")
        Duration announceEvery,

        @Param(
                value = "how long the tracker lists a silent peer; at least three times 'announce-every'",
                byDefault = "0s")
        Duration keepFor) {}
