package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Other;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Ping;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Pong;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Receiving;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerReacted;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Retrieval;
import dsim.algorithms.bitcoin.tamper.Step;
import dsim.algorithms.bitcoin.tamper.Variant;
import dsim.random.Rng;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Submits a block to a peer and observes the reaction: `reject`, a disconnect, an announcement of the block, or
/// nothing. A ping after the block shows when the peer has processed it. Then the client requests the block back, to
/// see whether the peer stored it.
final class SubmitBlock implements PeerTask {

    /// After the last pong, the client waits for this fraction of the timeout: some nodes answer a ping before they
    /// have processed the block.
    private static final int SETTLING_PART = 5;

    private final Context<BitcoinMessage, BitcoinClient.Timer> context;
    private final ClientConfig config;
    private final PeerConnection connection;
    private final Variant offer;
    private final Consumer<PeerReacted> onJudged;
    private final BiConsumer<Failure, String> onFailure;
    private final Hash256 hash;

    private boolean wasRequested;
    private OptionalLong awaited = OptionalLong.empty();
    private Optional<Duration> submittedAt = Optional.empty();
    private Optional<Duration> disconnectedAfter = Optional.empty();
    private Optional<Reject> reject = Optional.empty();
    private boolean wasAnnounced;
    private Retrieval retrieval = Retrieval.NOT_ASKED;

    SubmitBlock(
            Context<BitcoinMessage, BitcoinClient.Timer> context,
            ClientConfig config,
            PeerConnection connection,
            Variant offer,
            Consumer<PeerReacted> onJudged,
            BiConsumer<Failure, String> onFailure) {
        this.context = context;
        this.config = config;
        this.connection = connection;
        this.offer = offer;
        this.onJudged = onJudged;
        this.onFailure = onFailure;
        this.hash = offer.block().hash();
    }

    /// Some nodes accept blocks only from peers that offer blocks with witnesses.
    @Override
    public long services() {
        return Version.SERVES_BLOCKS | Version.SERVES_WITNESSES;
    }

    @Override
    public int startHeight() {
        return config.wantedHeight();
    }

    @Override
    public void start(Version theirs) {
        context.emit(new ClientObservation.Submitting(
                connection.peer(),
                offer.step().word(),
                offer.step() != Step.ORIGINAL,
                hash,
                Hash256.ofContent(offer.block().toBytes().toByteArray())));
        if (requiresAnnouncement(theirs)) {
            connection.send(new Inv(ImmutableList.of(InventoryItem.block(hash))));
            connection.await(ClientTimer.REQUEST_TIMEOUT, config.verdictWithin());
        } else {
            submit();
        }
    }

    /// These nodes treat an unrequested block as misbehavior.
    private boolean requiresAnnouncement(Version theirs) {
        String program = theirs.userAgent().toLowerCase(Locale.ROOT);
        return program.contains("bcoin")
                || (program.contains("btcd") && !config.network().hasTrivialWork());
    }

    private void submit() {
        wasRequested = true;
        submittedAt = Optional.of(context.uptime());
        connection.send(new BlockMessage(offer.block()));
        ping();
        connection.await(ClientTimer.VERDICT_TIMEOUT, config.verdictWithin());
    }

    private void ping() {
        Rng random = context.random("ping");
        long nonce = random.nextLong();
        awaited = OptionalLong.of(nonce);
        connection.send(new Ping(nonce));
    }

    @Override
    public void onMessage(BitcoinMessage message) {
        switch (message) {
            case GetData get -> onGetData(get);
            // nodes request headers from peers that offer blocks; an invalid header would be misbehavior
            case GetHeaders _ -> connection.send(new Headers(ImmutableList.of()));
            case Reject received -> onReject(received);
            case Inv inv ->
                wasAnnounced |= wasRequested
                        && inv.items().stream()
                                .anyMatch(item -> item.isBlock() && item.hash().equals(hash));
            case Headers headers ->
                wasAnnounced |= wasRequested
                        && headers.headers().stream().map(BlockHeader::hash).anyMatch(hash::equals);
            case Pong pong -> onPong(pong.nonce());
            case BlockMessage it -> onBlock(it.block());
            case NotFound not -> onNotFound(not);
            case Version _, Verack _, Ping _, Receiving _, InvalidFrame _ -> {} // the connection handles these
            case GetBlocks _, Other _ -> {} // they say nothing about the block
        }
    }

    private void onNotFound(NotFound not) {
        if (retrieval == Retrieval.NOTHING
                && not.items().stream().anyMatch(item -> item.hash().equals(hash))) {
            retrieval = Retrieval.NOT_FOUND;
        }
    }

    private void onGetData(GetData get) {
        if (!wasRequested && get.items().stream().anyMatch(item -> item.hash().equals(hash))) {
            submit();
        }
    }

    private void onReject(Reject received) {
        if (reject.isEmpty() && received.subject().map(hash::equals).orElse(true)) {
            reject = Optional.of(received);
        }
    }

    private void onBlock(Block came) {
        if (retrieval == Retrieval.NOTHING && came.hash().equals(hash)) {
            boolean isThis = came.withoutWitness().equals(offer.block().withoutWitness());
            retrieval = isThis ? Retrieval.THIS : Retrieval.ITS_OWN;
        }
    }

    /// The first pong shows that the block was processed, the second one that the request for it was.
    private void onPong(long nonce) {
        if (awaited.isEmpty() || awaited.getAsLong() != nonce) {
            return;
        }
        awaited = OptionalLong.empty();
        if (retrieval == Retrieval.NOT_ASKED) {
            retrieval = Retrieval.NOTHING;
            connection.send(new GetData(ImmutableList.of(InventoryItem.block(hash))));
            ping();
        } else {
            connection.await(ClientTimer.VERDICT_TIMEOUT, config.verdictWithin().dividedBy(SETTLING_PART));
        }
    }

    @Override
    public void onTimeout(ClientTimer wait) {
        connection.close();
        report();
    }

    @Override
    public void onDisconnect(DisconnectReason why) {
        Duration now = context.uptime();
        disconnectedAfter = Optional.of(submittedAt.map(now::minus).orElse(Duration.ZERO));
        connection.close();
        report();
    }

    @Override
    public void onFailure(Failure failure, String sentence) {
        onFailure.accept(failure, sentence);
    }

    private void report() {
        onJudged.accept(new PeerReacted(
                connection.peer(),
                offer.step().word(),
                hash,
                wasRequested,
                reject,
                disconnectedAfter,
                wasAnnounced,
                retrieval));
    }
}
