package dsim.algorithms.torrent.protocol;

import dsim.actor.ByteString;
import dsim.algorithm.Param;
import dsim.document.Numbers;

/// The file of a simulated swarm. Its bytes do not exist.
public record SimulatedContent(
        @Param(value = "size of the file", byDefault = "16MiB", min = "1B", unit = Param.Unit.BYTES, shared = true)
        long size,

        @Param(
                value = "size of a piece",
                byDefault = "256KiB",
                min = "1KiB",
                max = "64MiB",
                unit = Param.Unit.BYTES,
                shared = true)
        long piece) {

    private static final ByteString INFO_HASH = ByteString.of(new byte[20]);

    /// No run with so many pieces could finish, because each piece takes several events at each node.
    private static final long PIECES_MAX = 100_000_000;

    public SimulatedContent {
        if (piece > 0 && (size - 1) / piece >= PIECES_MAX) {
            throw new IllegalArgumentException(
                    "a simulated file may have at most " + Numbers.counted(PIECES_MAX, "piece") + ", but this one has "
                            + Numbers.grouped((size - 1) / piece + 1) + ": lower 'size', or raise 'piece'");
        }
    }

    /// The torrent that describes it.
    public Torrent torrent() {
        return new Torrent(INFO_HASH, size, (int) piece);
    }
}
