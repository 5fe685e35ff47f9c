package dsim.algorithms.torrent.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.algorithm.LiveObserver;
import dsim.algorithms.torrent.protocol.PeerMessage;
import dsim.algorithms.torrent.protocol.PeerMessage.Piece;
import dsim.algorithms.torrent.protocol.Torrent;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TrackerMessage.Peers;
import dsim.algorithms.torrent.protocol.TrackerUrl;
import dsim.algorithms.torrent.protocol.TransferObservation;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.Left;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCorrupt;
import dsim.document.Answer;
import dsim.document.Facts;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Value;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Shows the progress of a transfer, and ends the run when the peer leaves.
final class TransferReport implements LiveObserver {

    /// The rate counts the pieces that were completed in this time, or the blocks that a complete peer has sent.
    private static final long WINDOW_NANOS = Duration.ofSeconds(5).toNanos();

    private static final double MEGA = 1e6;
    private static final String SILENT = "has not answered";

    private record Sample(long atNanos, long bytes) {}

    private final Optional<String> note;
    private final String place;
    private final Torrent torrent;
    private final Deque<Sample> samples = new ArrayDeque<>();
    private long joinedAt;
    private long lastAt;
    private int stored;
    private int missing;
    private int fetched;
    private int corrupt;
    private long received;
    private long sent;
    private long dropped;
    private boolean hasLeft;
    private boolean hasMetAnybody;
    private boolean hasMetPeer;

    /// The tracker that was asked last.
    private TrackerUrl tracker;

    private Optional<String> trackerProblem = Optional.of(SILENT);

    /// Follows a transfer.
    ///
    /// @param place the name and the folder of the files, in words
    TransferReport(TorrentSource source, Optional<String> note, String place) {
        this.place = place;
        this.note = note;
        this.tracker = source.tracker();
        this.torrent = source.torrent();
    }

    @Override
    public void on(TraceEvent event) {
        lastAt = event.timeNanos();
        Object subject = event.subject();
        switch (event.kind()) {
            case SEND -> {
                sent += bytes(subject);
                if (subject instanceof TrackerMessage.AnnounceAt at
                        && at.announce().event() != TrackerMessage.Event.STOPPED
                        && !at.url().equals(tracker)) {
                    tracker = at.url();
                    trackerProblem = Optional.of(SILENT);
                }
                if (subject instanceof Piece && isComplete()) {
                    samples.add(new Sample(lastAt, bytes(subject)));
                }
            }
            case DELIVER -> {
                received += bytes(subject);
                hasMetAnybody |= subject instanceof Peers || subject instanceof PeerMessage;
                hasMetPeer |= subject instanceof PeerMessage;
                if (subject instanceof Peers) {
                    trackerProblem = Optional.empty();
                } else if (subject instanceof AnnounceFailure failure) {
                    trackerProblem = Optional.of("refuses: " + failure.reason());
                } else if (subject instanceof TrackerMessage.Redirect) {
                    trackerProblem = Optional.of("redirects too often, or to no http:// address");
                }
            }
            case DROP -> dropped++;
            case DISCONNECT -> {
                if (event.peer().host().equals(tracker.address().toString())) {
                    onTrackerGone((DisconnectReason) subject, event.disconnectCause());
                }
            }
            case OBSERVATION -> observe(subject);
            default -> {}
        }
    }

    private void onTrackerGone(DisconnectReason why, Optional<DisconnectCause> cause) {
        if (why == DisconnectReason.MALFORMED) {
            trackerProblem = Optional.of("sends an invalid answer");
        } else if (trackerProblem.equals(Optional.of(SILENT))) {
            trackerProblem = Optional.of(SILENT + ": " + DisconnectCause.describe(why, cause));
        }
    }

    private static long bytes(Object message) {
        return message instanceof Piece piece ? piece.block().length() : 0;
    }

    private void observe(Object subject) {
        if (!(subject instanceof TransferObservation observation)) {
            return;
        }
        switch (observation) {
            case Joined joined -> {
                joinedAt = lastAt;
                stored = joined.pieces();
                missing = torrent.pieces() - stored;
            }
            case PieceCompleted piece -> {
                fetched++;
                samples.add(new Sample(lastAt, torrent.lengthOf(piece.piece())));
            }
            case PieceCorrupt _ -> corrupt++;
            case Left _ -> hasLeft = true;
            case Completed _ -> {} // follows from the number of pieces
        }
    }

    @Override
    public boolean isDone() {
        return hasLeft;
    }

    private boolean isComplete() {
        return hasLeft || (fetched == missing && joinedAt > 0);
    }

    @Override
    public Optional<WorkDone> progress() {
        if (joinedAt == 0) {
            return Optional.empty();
        }
        while (!samples.isEmpty() && samples.getFirst().atNanos < lastAt - WINDOW_NANOS) {
            samples.removeFirst();
        }
        double seconds = Numbers.inSeconds(Math.clamp(lastAt - joinedAt, 1, WINDOW_NANOS));
        double rate = samples.stream().mapToLong(Sample::bytes).sum() / seconds;
        if (isComplete()) {
            return Optional.of(new WorkDone(
                    0, "sent " + Numbers.fixed(sent / MEGA, 1) + " MB, " + Numbers.fixed(rate / MEGA, 1) + " MB/s"));
        }
        double share = (double) (stored + fetched) / torrent.pieces();
        double left = torrent.length() * (1 - share);
        String speed = Numbers.fixed(rate / MEGA, 1) + " MB/s"
                + (rate > 0 ? ", " + Numbers.fixed(Math.ceil(left / rate), 0) + " s left" : "");
        return Optional.of(new WorkDone(
                share,
                Numbers.fixed(100 * share, 0) + " % of " + Numbers.fixed(torrent.length() / MEGA, 1) + " MB, "
                        + (received == 0 ? "waiting for " + awaited() : speed)));
    }

    private String awaited() {
        if (hasMetPeer) {
            return "a connected peer to send data";
        }
        return trackerProblem.isPresent()
                ? "peers from the tracker " + tracker.address()
                : "a seed: the tracker lists no peer that answers";
    }

    @Override
    public Optional<String> note() {
        return note;
    }

    @Override
    public Optional<String> failure() {
        if (hasLeft || (isComplete() && hasMetAnybody)) {
            return Optional.empty();
        }
        String what = isComplete()
                ? "the peer has joined no swarm"
                : "the download is incomplete: " + (stored + fetched) + " of " + torrent.pieces() + " pieces";
        return Optional.of(what
                + trackerProblem
                        .map(why -> ". The tracker " + tracker + " " + why)
                        .orElse(
                                hasMetPeer
                                        ? ""
                                        : ". The tracker lists no peer that answers; one on another machine needs --listen")
                + note.map(". "::concat).orElse(""));
    }

    @Override
    public ImmutableList<Section> sections() {
        double seconds = Numbers.inSeconds(lastAt - joinedAt);
        return ImmutableList.of(
                answer(),
                Facts.of(
                        "transfer",
                        "transfer",
                        Facts.fact("pieces", stored + fetched + " of " + torrent.pieces()),
                        Facts.fact("stored-before", stored),
                        Facts.fact("received", megabytes(received)),
                        Facts.fact("sent", megabytes(sent)),
                        Facts.fact("rate", new Value.Quantity((received + sent) / MEGA / seconds, 1, "MB/s")),
                        Facts.fact("wrong-hashes", corrupt),
                        Facts.fact("dropped", dropped)));
    }

    private Answer answer() {
        return Answer.of(
                "This run has received " + Numbers.counted(received, "byte") + " of the torrent's data and sent "
                        + Numbers.grouped(sent) + ".",
                corrupt == 0 ? "" : "It has discarded " + Numbers.counted(corrupt, "piece") + " with a wrong hash.",
                stored + fetched == torrent.pieces()
                        ? place + " is complete: " + Numbers.counted(torrent.length(), "byte")
                                + ", all hashes verified."
                        : "");
    }

    private static Value megabytes(long bytes) {
        return new Value.Quantity(bytes / MEGA, 1, "MB");
    }
}
