package dsim.algorithms.gcd.wire;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.algorithm.Param;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.algorithms.gcd.protocol.MessageFormat;
import dsim.algorithms.pickle.PickleLimits;
import dsim.algorithms.pickle.PickleReader;
import dsim.algorithms.pickle.PickleWriter;
import dsim.algorithms.pickle.Pickled;
import dsim.codec.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;

/// A member that joins and then sends invalid messages: it answers every request by one, and sends others to all
/// members now and then. Some are mistakes of course programs, others are attacks.
public final class FuzzingPeer implements Actor<RawMessage, FuzzingPeer.Timer> {

    public enum Timer {
        /// The next invalid messages are due, and the next request to the GCD.
        NEXT_ROUND
    }

    private static final Duration OFTEN = Duration.ofMillis(200);
    private static final Duration SELDOM = Duration.ofSeconds(1);

    private static final ImmutableList<ByteString> INVALID = ImmutableList.of(
            ascii("hello world"),
            ascii("GET / HTTP/1.1\r\n\r\n"),
            ByteString.ofHex("80"),
            ByteString.ofHex("80044b2a2e"),
            ByteString.ofHex("80045d2e"),
            ascii("cposix\nsystem\n(S'echo hacked'\ntR."),
            ByteString.ofHex("80049531000000000000008c0a63686f72645f6e6f6465948c064d6574686f649493942e"),
            ByteString.ofHex("800495ffffffffffffff7f4e2e"),
            ByteString.ofHex("80045800000080"),
            ByteString.ofHex("80044e" + "3286".repeat(40) + "2e"),
            ByteString.ofHex("80045d946800612e"),
            pickle(Pickled.tuple(Pickled.of("ELECTION"), Pickled.of(5))),
            pickle(Pickled.tuple(Pickled.of("COORDINATOR"), Pickled.of("me"))),
            pickle(Pickled.tuple(Pickled.of("VOTE"), Pickled.none())),
            pickle(Pickled.tuple(Pickled.none(), Pickled.none())));

    public record Config(
            @Param(value = "GCD where the group meets", byDefault = "gcd")
            Address gcd,

            MessageFormat format) {}

    private final ProcessId self;
    private final Address gcd;
    private final MessageFormat format;
    private final Context<RawMessage, Timer> context;
    private ImmutableList<Address> members = ImmutableList.of();

    private FuzzingPeer(ProcessId self, Config config, Context<RawMessage, Timer> context) {
        this.self = self;
        this.gcd = config.gcd();
        this.format = config.format();
        this.context = context;
    }

    public static ActorFactory<RawMessage, Timer> factory(ImmutableMap<Address, ProcessId> identities, Config config) {
        return context -> new FuzzingPeer(Objects.requireNonNull(identities.get(context.self())), config, context);
    }

    private static ByteString ascii(String text) {
        return ByteString.of(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static ByteString pickle(Pickled value) {
        return ByteString.of(PickleWriter.bytes(value, PickleWriter.DEFAULT_PROTOCOL));
    }

    @Override
    public void onStart() {
        join();
    }

    private void join() {
        Pickled who = Pickled.tuple(GroupValues.id(self), GroupValues.address(context.self()));
        context.send(gcd, new RawMessage(pickle(Pickled.tuple(Pickled.of(format.join()), who))));
    }

    @Override
    public void onMessage(Address from, RawMessage message) {
        if (from.equals(gcd)) {
            onMembers(message.bytes());
        } else {
            context.send(from, invalid());
            context.close(from);
        }
    }

    private void onMembers(ByteString answer) {
        try {
            members = GroupValues.addresses(PickleReader.read(PickleLimits.ofBytes(1 << 16), answer.toByteArray()));
        } catch (MalformedMessageException _) {
            members = ImmutableList.of();
        }
        context.close(gcd);
        context.setTimer(Timer.NEXT_ROUND, context.random("when").between(OFTEN, SELDOM));
    }

    private RawMessage invalid() {
        return new RawMessage(context.random("message").pick(INVALID));
    }

    /// If the GCD cannot be reached, the peer sends to the members that it already knows.
    @Override
    public void onDisconnect(Address peer, DisconnectReason why) {
        if (peer.equals(gcd)) {
            context.setTimer(Timer.NEXT_ROUND, SELDOM);
        }
    }

    @Override
    public void onTimer(Timer timer) {
        for (Address member : members) {
            if (!member.equals(context.self()) && context.random("whom").chance(0.5)) {
                context.send(member, invalid());
                context.close(member);
            }
        }
        join();
    }
}
