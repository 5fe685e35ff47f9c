package dsim.algorithms.bitcoin.report;

import dsim.actor.Address;
import dsim.algorithm.Sentences;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.AllPeersFailed;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.ChainKnown;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Connecting;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.FellBackToGetBlocks;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerReacted;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.SubmissionFailed;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Submitting;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.TamperingFailed;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.algorithms.bitcoin.protocol.peer.Misbehavior;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockAccepted;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockIgnored;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockRejected;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.PeerMisbehaved;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.SideBlockStored;
import dsim.algorithms.bitcoin.protocol.peer.Reaction;
import dsim.document.Numbers;
import java.util.Locale;

/// Describes runs of clients and full nodes in sentences.
public final class BitcoinNarration {

    private static final int SHOWN_DIGITS = 16;

    public static final Sentences SENTENCES = new Sentences()
            .on(
                    Connecting.class,
                    (client, connecting) ->
                            client + " connects to " + connecting.peer().name())
            .on(
                    ClientObservation.Connected.class,
                    (client, connected) ->
                            connected(client, connected.peer(), connected.userAgent(), connected.protocol())
                                    + String.format(
                                            Locale.ROOT,
                                            ", services 0x%x, height %d",
                                            connected.services(),
                                            connected.startHeight()))
            .on(
                    ChainKnown.class,
                    (client, known) -> isMilestone(known.height())
                            ? client + " knows the chain up to height " + known.height()
                            : "")
            .on(FellBackToGetBlocks.class, (client, fallback) -> client + " falls back to getblocks: " + fallback.why())
            .on(
                    PeerFailed.class,
                    (client, failed) -> client + " got no block from "
                            + failed.peer().name() + " (" + failed.failure().word() + "): "
                            + printable(Failure.withoutGuess(failed.sentence())))
            .on(AllPeersFailed.class, (client, _) -> "no peer delivered the block to " + client)
            .on(
                    Fetched.class,
                    (client, fetched) -> client + " has block " + fetched.height() + " from "
                            + fetched.peer().name() + ", "
                            + shortened(fetched.block().hash()) + ": "
                            + Numbers.counted(fetched.block().transactions().size(), "transaction")
                            + (fetched.wanted() == 0
                                    ? ""
                                    : ", " + fetched.spent().size() + " of " + fetched.wanted()
                                            + " spent outputs found"))
            .on(TamperingFailed.class, (client, failed) -> client + " submits no block: " + failed.sentence())
            .on(
                    Submitting.class,
                    (client, submitting) -> client + " submits block " + shortened(submitting.hash()) + " ("
                            + submitting.offer() + ") to " + submitting.peer().name())
            .on(PeerReacted.class, (_, reacted) -> reaction(reacted))
            .on(
                    SubmissionFailed.class,
                    (client, failed) -> client + " could not submit " + failed.offer() + " to "
                            + failed.peer().name() + ": " + printable(Failure.withoutGuess(failed.sentence())))
            .on(
                    BlockAccepted.class,
                    (node, accepted) -> node + " accepts block " + accepted.height() + ", "
                            + shortened(accepted.hash()) + ", from "
                            + accepted.from().name()
                            + (accepted.abandoned() == 0
                                    ? ""
                                    : ", and abandons " + Numbers.counted(accepted.abandoned(), "block")))
            .on(
                    SideBlockStored.class,
                    (node, stored) -> node + " stores block " + shortened(stored.hash()) + " from "
                            + stored.from().name() + " on a side branch")
            .on(
                    BlockIgnored.class,
                    (node, ignored) -> node + " ignores block " + shortened(ignored.hash()) + " from "
                            + ignored.from().name())
            .on(
                    BlockRejected.class,
                    (node, rejected) -> node + " rejects block " + shortened(rejected.hash()) + " from "
                            + rejected.from().name() + " (" + word(rejected.reaction()) + "): " + rejected.evidence())
            .on(
                    PeerMisbehaved.class,
                    (node, misbehaved) -> misbehaved.from().name() + " " + conduct(misbehaved) + "; " + node + " "
                            + word(misbehaved.reaction()))
            .on(
                    PeerObservation.Connected.class,
                    (node, connected) ->
                            connected(node, connected.peer(), connected.userAgent(), connected.protocol()));

    private BitcoinNarration() {}

    /// A correct client may try another network first, because it cannot know which network a node serves.
    private static String conduct(PeerMisbehaved misbehaved) {
        String evidence = printable(misbehaved.evidence());
        return misbehaved.misbehavior() == Misbehavior.WRONG_MAGIC_FIRST
                ? "begins with " + evidence
                : "misbehaves (" + evidence + ")";
    }

    private static String connected(String node, Address peer, String userAgent, int protocol) {
        return node + " is connected to " + peer.name() + ": " + printable(userAgent) + ", protocol " + protocol;
    }

    /// Long chains arrive in hundreds of parts. Of the later ones, only round heights and the end are reported.
    private static boolean isMilestone(int height) {
        if (height <= 20_000) {
            return true;
        }
        int round = height <= 200_000 ? 20_000 : 100_000;
        return height % round == 0 || height % Inv.BLOCKS_LIMIT != 0;
    }

    /// The reaction of a peer to a submitted block, as a clause:
    /// `p1 rejects it (0x10 invalid, "high-hash") and stays connected`.
    public static String reaction(PeerReacted reacted) {
        String peer = reacted.peer().name();
        String end = reacted.disconnectedAfter()
                .map(after -> String.format(Locale.ROOT, " after %.3f s", Numbers.inSeconds(after.toNanos())))
                .orElse("");
        return switch (reacted.outcome()) {
            case REJECTED ->
                reacted.reject()
                        .map(reject -> String.format(
                                Locale.ROOT,
                                "%s rejects it (0x%02x %s, \"%s\")%s",
                                peer,
                                reject.code(),
                                reject.codeName(),
                                printable(reject.reason()),
                                end.isEmpty() ? " and stays connected" : " and disconnects" + end))
                        .orElseThrow();
            case DISCONNECTED -> peer + " disconnects" + end + " without a message";
            case NOT_WANTED -> "no request for it comes from " + peer;
            case SILENCE -> "no reaction comes from " + peer + retrieval(reacted);
            case KEPT -> peer + " stores it, but does not announce it";
            case ACCEPTED -> peer + " accepts it and announces it to its peers";
        };
    }

    private static String retrieval(PeerReacted reacted) {
        return switch (reacted.retrieval()) {
            case NOT_FOUND -> "; it has not stored the block";
            case ITS_OWN -> "; it keeps its own block with this hash";
            default -> "";
        };
    }

    private static String word(Reaction reaction) {
        return reaction.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String shortened(Hash256 hash) {
        String digits = hash.toString();
        return "…" + digits.substring(digits.length() - SHOWN_DIGITS);
    }

    /// Replaces characters that are not printable ASCII by question marks.
    public static String printable(String text) {
        StringBuilder printable = new StringBuilder();
        text.codePoints().forEach(each -> printable.append(each >= ' ' && each < 0x7f ? (char) each : '?'));
        return printable.toString();
    }
}
