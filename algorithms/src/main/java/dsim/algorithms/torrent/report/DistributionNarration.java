package dsim.algorithms.torrent.report;

import dsim.actor.Address;
import dsim.algorithm.Sentences;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Left;
import dsim.trace.TraceEvent;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/// Tells who downloads from whom, and who has the file. Only the first block from each source is told, because a run
/// has thousands.
public final class DistributionNarration implements Function<TraceEvent, Optional<String>> {

    private static final Sentences SENTENCES = new Sentences()
            .on(Completed.class, (node, _) -> node + " has the whole file")
            .on(Left.class, (node, _) -> node + " leaves");

    private record Flow(Address source, Address receiver) {}

    private final Set<Flow> told = new HashSet<>();

    @Override
    public Optional<String> apply(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof Piece block
                && told.add(new Flow(event.peer(), event.node()))) {
            return Optional.of(event.node().host() + " starts to download from "
                    + event.peer().host() + " (piece " + block.piece() + ")");
        }
        return SENTENCES.apply(event);
    }
}
