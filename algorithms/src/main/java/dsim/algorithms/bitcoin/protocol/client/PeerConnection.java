package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectReason;
import dsim.actor.HostContext;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Ping;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Pong;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Receiving;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.NetAddress;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.document.Numbers;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// One connection to a peer: performs the handshake, answers pings and detects failures. Everything else is up to a
/// [PeerTask]. After a failure, the connection ignores all events.
final class PeerConnection {

    /// The protocol version of the client. All node implementations accept it, and it requires no newer messages.
    static final int PROTOCOL = 70_015;

    private static final String USER_AGENT = "/dsim:0.1/";

    /// Commands that the client needs. Errors in other messages are ignored.
    private static final ImmutableSet<String> NEEDED =
            ImmutableSet.of("version", "verack", "headers", "inv", "block", "notfound");

    private final HostContext<BitcoinMessage, BitcoinClient.Timer> context;
    private final Duration answerWithin;
    private final Address peer;
    private final long nonce;
    private Optional<PeerTask> task = Optional.empty();
    private Optional<Version> theirs = Optional.empty();
    private Optional<Reject> reject = Optional.empty();
    private Optional<ClientTimer> waiting = Optional.empty();
    private Duration timeout = Duration.ZERO;
    private boolean hasVerack;
    private boolean isOpen;
    private boolean isClosed;

    PeerConnection(Context<BitcoinMessage, BitcoinClient.Timer> context, Duration answerWithin, Address peer) {
        this.context = HostContext.of(context);
        this.answerWithin = answerWithin;
        this.peer = peer;
        this.nonce = context.random("nonce").nextLong();
    }

    Address peer() {
        return peer;
    }

    void open(PeerTask opened) {
        task = Optional.of(opened);
        context.send(
                peer,
                new Version(
                        PROTOCOL,
                        opened.services(),
                        context.now().getEpochSecond(),
                        NetAddress.NONE,
                        NetAddress.NONE,
                        nonce,
                        USER_AGENT,
                        opened.startHeight(),
                        false));
        await(ClientTimer.HANDSHAKE_TIMEOUT, answerWithin);
    }

    void send(BitcoinMessage message) {
        context.send(peer, message);
    }

    /// Sets a timer and cancels the previous one.
    void await(ClientTimer wait, Duration delay) {
        stopWaiting();
        waiting = Optional.of(wait);
        timeout = delay;
        context.setTimer(wait, delay);
    }

    void stopWaiting() {
        waiting.ifPresent(context::cancelTimer);
        waiting = Optional.empty();
    }

    boolean isWaiting(ClientTimer wait) {
        return waiting.equals(Optional.of(wait));
    }

    void close() {
        isClosed = true;
        stopWaiting();
        context.close(peer);
    }

    void fail(Failure failure, String sentence) {
        if (!isClosed) {
            close();
            task.orElseThrow().onFailure(failure, sentence);
        }
    }

    void onMessage(BitcoinMessage message) {
        if (isClosed) {
            return;
        } else if (message instanceof Receiving) {
            waiting.ifPresent(timer -> context.setTimer(timer, timeout)); // slow, but steady
        } else if (message instanceof Ping ping) {
            send(new Pong(ping.nonce()));
        } else if (message instanceof InvalidFrame garbled) {
            onGarbled(garbled);
        } else if (message instanceof Version version && theirs.isEmpty()) {
            onVersion(version);
        } else if (message instanceof Verack) {
            hasVerack = true;
            begin();
        } else if (isOpen) {
            task.orElseThrow().onMessage(message);
        } else if (message instanceof Reject received) {
            reject = Optional.of(received);
        }
    }

    private void onVersion(Version version) {
        if (version.nonce() == nonce) {
            fail(Failure.SELF, "it has the nonce of this client");
            return;
        }
        task.orElseThrow().onVersion(version);
        if (!isClosed) {
            theirs = Optional.of(version);
            send(new Verack());
            begin();
        }
    }

    private void begin() {
        if (hasVerack && theirs.isPresent() && !isOpen) {
            Version version = theirs.get();
            isOpen = true;
            stopWaiting();
            context.emit(new ClientObservation.Connected(
                    peer, version.userAgent(), version.protocol(), version.services(), version.startHeight()));
            task.orElseThrow().start(version);
        }
    }

    private void onGarbled(InvalidFrame garbled) {
        switch (garbled.error()) {
            case OTHER_NETWORK -> fail(Failure.WRONG_NETWORK, "it sent " + garbled.description());
            case NO_MAGIC -> {
                if (isText(garbled.bytes())) {
                    fail(Failure.NOT_BITCOIN, "it sent text");
                } else {
                    fail(theirs.isEmpty() ? Failure.ENCRYPTED : Failure.MALFORMED, "it sent " + garbled.description());
                }
            }
            case OVERSIZE -> fail(Failure.MALFORMED, "it announced " + garbled.description());
            case WRONG_CHECKSUM -> failIfNeeded(Failure.CHECKSUM, garbled);
            case MALFORMED_PAYLOAD, LIST_TOO_LONG -> failIfNeeded(Failure.MALFORMED, garbled);
        }
    }

    private void failIfNeeded(Failure failure, InvalidFrame garbled) {
        if (NEEDED.contains(garbled.command())) {
            fail(failure, garbled.description());
        }
    }

    private static boolean isText(ByteString bytes) {
        for (int i = 0; i < bytes.size(); i++) {
            int each = bytes.at(i);
            if ((each < ' ' && each != '\r' && each != '\n' && each != '\t') || each == 0x7f) {
                return false;
            }
        }
        return true;
    }

    void onTimer(ClientTimer wait) {
        if (isClosed) {
            return;
        }
        waiting = Optional.empty();
        if (wait == ClientTimer.HANDSHAKE_TIMEOUT) {
            String missing = theirs.isEmpty() ? "version" : "verack";
            fail(Failure.SILENT, "it sent no " + missing + " within " + seconds(answerWithin) + rejected());
        } else {
            task.orElseThrow().onTimeout(wait);
        }
    }

    void onDisconnect(DisconnectReason why) {
        if (isClosed) {
            return;
        } else if (isOpen) {
            task.orElseThrow().onDisconnect(why);
            return;
        }
        switch (why) {
            case REFUSED, UNRESOLVED, TIMED_OUT -> {
                PeerFailed failed = notOpened(peer, why, context.disconnectCause());
                fail(failed.failure(), failed.sentence());
            }
            case CLOSED, RESET, MALFORMED ->
                fail(
                        Failure.DISCONNECTED,
                        ended(why)
                                + (theirs.isEmpty()
                                        ? " before its version message, as nodes of another network or without a free slot do"
                                        : " after its version message")
                                + rejected());
        }
    }

    /// The failure of a peer that has not accepted a connection.
    static PeerFailed notOpened(Address peer, DisconnectReason why, Optional<DisconnectCause> cause) {
        if (cause.isPresent()) {
            return new PeerFailed(peer, Failure.UNREACHABLE, cause.get().description());
        }
        return switch (why) {
            case REFUSED -> new PeerFailed(peer, Failure.REFUSED, "connection refused");
            case UNRESOLVED -> new PeerFailed(peer, Failure.UNRESOLVED, "unknown host name");
            case TIMED_OUT -> new PeerFailed(peer, Failure.UNREACHABLE, "the connection attempt timed out");
            case CLOSED, RESET, MALFORMED -> new PeerFailed(peer, Failure.DISCONNECTED, ended(why));
        };
    }

    private String rejected() {
        return reject.map(received -> ", after " + received).orElse("");
    }

    /// How a peer ended the connection, as a clause.
    static String ended(DisconnectReason why) {
        return switch (why) {
            case RESET -> "it reset the connection";
            case TIMED_OUT -> "the connection timed out";
            case MALFORMED -> "it closed the connection within a message";
            default -> "it closed the connection";
        };
    }

    static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", Numbers.inSeconds(time.toNanos()))
                .replace(".0 s", " s");
    }
}
