package dsim.algorithms.bitcoin.protocol.peer;

import dsim.actor.Context;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.Referral;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.BlockRejected;
import dsim.algorithms.bitcoin.protocol.peer.PeerObservation.PeerMisbehaved;
import java.util.Optional;

/// Reacts to a peer that breaks the protocol or sends an invalid block. [Misbehavior] lists the reaction of each
/// implementation; this class reports that reaction and carries it out.
final class MisbehaviorResponder {

    private final PeerConfig config;
    private final NodeProfile profile;
    private final BlockTree tree;
    private final Sessions sessions;
    private final Greetings greetings;
    private final Context<BitcoinMessage, PeerTimer> context;

    MisbehaviorResponder(
            PeerConfig config,
            BlockTree tree,
            Sessions sessions,
            Greetings greetings,
            Context<BitcoinMessage, PeerTimer> context) {
        this.config = config;
        this.profile = config.family();
        this.tree = tree;
        this.sessions = sessions;
        this.greetings = greetings;
        this.context = context;
    }

    void onMisbehavior(Session session, Misbehavior misbehavior, String command, String evidence) {
        Reaction reaction = misbehavior.reactionOf(profile);
        context.emit(new PeerMisbehaved(session.peer, misbehavior, evidence, reaction));
        react(session, reaction, new Reject(command, misbehavior.code, misbehavior.rejectText, Optional.empty()));
    }

    void onMessageBeforeHandshake(Session session, BitcoinMessage message) {
        boolean isQuestion =
                message instanceof GetHeaders || message instanceof GetBlocks || message instanceof GetData;
        if (isQuestion) {
            onMisbehavior(session, Misbehavior.ASKED_BEFORE_VERACK, "version", "sent a request before verack");
        }
    }

    /// Handles a message after the handshake for which the node has no use. Most of these messages are harmless.
    void onOtherMessage(Session session, String command) {
        if (command.equals("mempool")) {
            onMisbehavior(session, Misbehavior.MEMPOOL_WITHOUT_BLOOM, command, "requested unconfirmed transactions");
        } else if (command.equals("sendaddrv2") && config.refusesLateFeatures()) {
            onMisbehavior(session, Misbehavior.LATE_SENDADDRV2, command, "sent sendaddrv2 after verack");
        } else if (command.equals("wtxidrelay") && config.refusesLateFeatures()) {
            onMisbehavior(session, Misbehavior.LATE_WTXIDRELAY, command, "sent wtxidrelay after verack");
        }
    }

    void onInvalidFrame(Session session, InvalidFrame frame) {
        Misbehavior misbehavior = switch (frame.error()) {
            case NO_MAGIC -> session.version.isEmpty() ? Misbehavior.NO_MAGIC_FIRST : Misbehavior.WRONG_MAGIC;
            case OTHER_NETWORK -> session.version.isEmpty() ? Misbehavior.WRONG_MAGIC_FIRST : Misbehavior.WRONG_MAGIC;
            case WRONG_CHECKSUM -> Misbehavior.BAD_CHECKSUM;
            case MALFORMED_PAYLOAD -> Misbehavior.MALFORMED;
            case OVERSIZE, LIST_TOO_LONG -> Misbehavior.OVERSIZE;
        };
        if (misbehavior == Misbehavior.WRONG_MAGIC_FIRST && config.replacesMain()) {
            session.send(Referral.MESSAGE);
        }
        onMisbehavior(session, misbehavior, frame.command(), frame.description());
    }

    /// Rejects an invalid block or header.
    void reject(Session session, String command, Hash256 hash, Hash256 content, Verdict.Rejected rejected) {
        Misbehavior misbehavior = rejected.misbehavior();
        Reaction reaction = misbehavior.reactionOf(profile);
        context.emit(new BlockRejected(session.peer, hash, content, misbehavior, rejected.evidence(), reaction));
        String reason = profile.usesRejectNamesOfCore() ? rejected.name() : misbehavior.rejectText;
        react(session, reaction, new Reject(command, misbehavior.code, reason, Optional.of(hash)));
    }

    private void react(Session session, Reaction reaction, Reject reject) {
        if (reaction.sendsReject) {
            session.send(reject);
        }
        switch (reaction) {
            case ANSWERS_ENCRYPTED -> greetings.sendRandomBytes(session);
            case SENDS_VERSION -> greetings.sendVersion(session);
            case REQUESTS_EARLIER_BLOCKS ->
                session.send(new GetBlocks(
                        profile.protocol, tree.locator(), reject.subject().orElse(Hash256.ZERO)));
            case REJECTS_AND_BANS -> sessions.ban(session.peer.host());
            default -> {}
        }
        if (reaction.closes) {
            sessions.disconnect(session);
        }
    }
}
