package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.tamper.Variant;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// Fetches a block by its height from Bitcoin full nodes, and can submit tampered versions of it to a node.
///
/// Peers are tried in order until one delivers the block; each failure is reported with its reason. Headers are checked
/// for links, proof of work and difficulty. From peers that send no headers, the client fetches lists of block hashes,
/// which it cannot check. Each block is submitted on a connection of its own, because nodes disconnect after an invalid
/// block.
///
/// Source: the protocol of Bitcoin Core (`net_processing.cpp`, BIP 14, 31, 35, 61, 144), in the order that Core, Knots,
/// btcd and bcoin all accept: no request before both sides have sent `verack`.
///
/// Known limits: every wait has a timeout, so a malicious peer can only delay the client. It can give a false height if
/// it sends no headers, or mines a chain of its own.
public final class BitcoinClient implements Actor<BitcoinMessage, BitcoinClient.Timer> {

    /// The timers of the client's parts.
    public sealed interface Timer permits ClientTimer, Dialer.NextCall, Dialer.Accepted, Redial {}

    /// Time to call the only peer again. It runs in another process, which may have been started meanwhile.
    record Redial(Address peer) implements Timer {}

    private static final Duration REDIAL_AFTER = Duration.ofSeconds(2);

    private final ClientConfig config;
    private final Function<Block, ImmutableList<Variant>> submissions;
    private final HostContext<BitcoinMessage, Timer> context;

    /// Calls several peers side by side; empty if the client waits for each peer in turn.
    private final Optional<Dialer> dialer;

    private Optional<PeerConnection> connection = Optional.empty();
    private int attempts;
    private ImmutableList<Variant> offers = ImmutableList.of();
    private int submitted;
    private boolean mayBeBanned;

    private BitcoinClient(
            ClientConfig config,
            Function<Block, ImmutableList<Variant>> submissions,
            Context<BitcoinMessage, Timer> context) {
        this.config = config;
        this.submissions = submissions;
        this.context = HostContext.of(context);
        this.dialer = config.sideBySide() && config.peers().size() > 1
                ? Optional.of(new Dialer(
                        context, config.peers(), peer -> peer.ifPresentOrElse(this::fetchFrom, this::giveUp)))
                : Optional.empty();
    }

    /// Creates clients that submit what their configuration says.
    public static ActorFactory<BitcoinMessage, Timer> factory(ClientConfig config) {
        return factory(config, block -> config.submission().offers(config.network(), block));
    }

    /// Creates clients that submit other blocks.
    ///
    /// @param submissions computes the blocks to submit from the fetched one
    static ActorFactory<BitcoinMessage, Timer> factory(
            ClientConfig config, Function<Block, ImmutableList<Variant>> submissions) {
        return context -> new BitcoinClient(config, submissions, context);
    }

    @Override
    public void onStart() {
        tryNext();
    }

    @Override
    public void onMessage(Address from, BitcoinMessage message) {
        connectionTo(from).ifPresent(open -> open.onMessage(message));
    }

    @Override
    public void onTimer(Timer timer) {
        if (timer instanceof ClientTimer wait) {
            connection.ifPresent(open -> open.onTimer(wait));
        } else if (timer instanceof Redial redial) {
            fetchFrom(redial.peer());
        } else {
            dialer.orElseThrow().onTimer(timer);
        }
    }

    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        dialer.ifPresent(calls -> calls.onDisconnect(peer, why));
        connectionTo(peer).ifPresent(open -> open.onDisconnect(why));
    }

    private Optional<PeerConnection> connectionTo(Address peer) {
        return connection.filter(open -> open.peer().equals(peer));
    }

    private PeerConnection connect(Address peer) {
        PeerConnection open = new PeerConnection(context, config.answerWithin(), peer);
        connection = Optional.of(open);
        return open;
    }

    private void tryNext() {
        if (dialer.isPresent()) {
            dialer.get().search();
        } else if (attempts == config.peers().size()) {
            giveUp();
        } else {
            Address peer = config.peers().get(attempts++);
            context.emit(new ClientObservation.Connecting(peer));
            fetchFrom(peer);
        }
    }

    private void giveUp() {
        context.emit(new ClientObservation.AllPeersFailed());
        context.emit(new ClientObservation.Done());
    }

    private void fetchFrom(Address peer) {
        PeerConnection open = connect(peer);
        open.open(new FetchBlock(context, config, open, this::onFetched, (failure, sentence) -> {
            context.emit(new ClientObservation.PeerFailed(peer, failure, sentence));
            if (context.adaptsToOtherProcesses()
                    && failure == Failure.REFUSED
                    && config.peers().size() == 1) {
                context.setTimer(new Redial(peer), REDIAL_AFTER);
            } else {
                tryNext();
            }
        }));
    }

    private void onFetched(Fetched fetched) {
        dialer.ifPresent(Dialer::close);
        context.emit(fetched);
        try {
            offers = submissions.apply(fetched.block());
        } catch (IllegalArgumentException e) {
            context.emit(new ClientObservation.TamperingFailed(String.valueOf(e.getMessage())));
        }
        submitNext(config.submission().showTo().orElse(fetched.peer()));
    }

    private void submitNext(Address peer) {
        if (submitted == offers.size()) {
            context.emit(new ClientObservation.Done());
            return;
        }
        Variant offer = offers.get(submitted++);
        context.emit(new ClientObservation.Connecting(peer));
        PeerConnection open = connect(peer);
        open.open(new SubmitBlock(
                context,
                config,
                open,
                offer,
                judged -> {
                    context.emit(judged);
                    mayBeBanned |= judged.reject().isPresent()
                            || judged.disconnectedAfter().isPresent();
                    submitNext(peer);
                },
                (failure, sentence) -> {
                    String reason = mayBeBanned ? sentence + ", perhaps because of an earlier block" : sentence;
                    context.emit(new ClientObservation.SubmissionFailed(
                            peer, offer.step().word(), failure, reason));
                    submitNext(peer);
                }));
    }
}
