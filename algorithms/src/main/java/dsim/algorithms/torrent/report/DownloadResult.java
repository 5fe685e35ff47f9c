package dsim.algorithms.torrent.report;

import dsim.algorithm.local.NodeResult;
import dsim.algorithms.torrent.protocol.PeerMessage;
import dsim.algorithms.torrent.protocol.TransferObservation;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.List;

/// How much of a file a node has, and how much it has uploaded.
public final class DownloadResult implements NodeResult {

    private int pieces;
    private int initial;
    private int downloaded;
    private long uploadedBytes;

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof TransferObservation.Joined joined) {
            initial = joined.pieces();
            pieces = initial + joined.missing();
        } else if (event.subject() instanceof TransferObservation.PieceCompleted) {
            downloaded++;
        } else if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof PeerMessage.Piece piece) {
            uploadedBytes += piece.block().length();
        }
    }

    @Override
    public List<String> clauses() {
        return pieces == 0
                ? List.of()
                : List.of(
                        "has " + Numbers.grouped(initial + downloaded) + " of " + Numbers.counted(pieces, "piece"),
                        "has downloaded " + Numbers.counted(downloaded, "piece") + " and uploaded "
                                + Numbers.counted(uploadedBytes, "byte"));
    }
}
