package dsim.algorithms.torrent.protocol;

import dsim.actor.Address;
import dsim.algorithm.Param;
import java.time.Duration;
import java.util.Optional;

/// How a peer behaves.
public record PeerConfig(
        @Param(value = "the tracker", byDefault = "tracker") Address tracker,

        @Param(
                value = "number of peers that may download at once, not counting the optimistically unchoked peer",
                byDefault = "4",
                min = "1",
                max = "1000")
        int slots,

        @Param(value = "how often a peer chooses who may download from it", byDefault = "10s", min = "1ms")
        Duration rechokeEvery,

        @Param(value = "which piece to request: rarest, random or in-order", byDefault = "rarest")
        Selection selection,

        @Param(
                value = "largest total rate of uploads; data that waits here can still be cancelled",
                min = "1kbit/s",
                absent = "unlimited",
                unit = Param.Unit.BITS_PER_SECOND)
        Optional<Long> uploadLimit,

        @Param(value = "downloads without uploading", byDefault = "false")
        boolean freeRider,

        @Param(value = "how long a complete peer stays", absent = "forever")
        Optional<Duration> stay,

        @Param(value = "each peer joins at a random time within this period (Poisson arrivals)", byDefault = "0s")
        Duration joinWithin,

        @Param(value = "requests the last blocks from several peers", byDefault = "true")
        boolean endGame,

        @Param(
                value = "a peer that sends nothing for this long gets no upload slot",
                byDefault = "1min",
                absent = "never")
        Optional<Duration> snubbedAfter,

        @Param(value = "largest number of connections", byDefault = "50", min = "1", max = "10000")
        int connections,

        @Param(value = "size of a block", byDefault = "16KiB", min = "1KiB", max = "512KiB", unit = Param.Unit.BYTES)
        long block,

        @Param(value = "blocks requested ahead from each peer", byDefault = "16", min = "1", max = "1000")
        int pipeline,

        @Param(
                value =
                        "which peers are told of a new piece; with 'lacking', peers that have it only get a bitfield at the end",
                byDefault = "lacking")
        HaveTo haveTo) {

    /// The peers that are told of a new piece.
    public enum HaveTo {
        /// All connected peers, as BEP 3 says.
        ALL,
        /// Saves messages in a simulation. Real clients may hang up at the second bitfield.
        LACKING
    }

    /// The longest block that a peer may request. Common clients answer up to 128 KiB.
    static final int LONGEST_BLOCK = 512 << 10;

    int blockLength() {
        return (int) block;
    }
}
