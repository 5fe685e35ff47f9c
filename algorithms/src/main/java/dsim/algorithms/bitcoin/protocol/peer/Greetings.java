package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Other;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Ping;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.FrameError;
import dsim.algorithms.bitcoin.protocol.NetAddress;
import dsim.random.Rng;

/// Writes the messages by which a [BitcoinPeer] introduces itself, as the implementation that it imitates does.
final class Greetings {

    /// The protocol version since which a message exists (BIP 133, 152, 155, 339). Older peers may disconnect when they
    /// receive it.
    private static final ImmutableMap<String, Integer> SINCE = ImmutableMap.of(
            "feefilter", 70_013,
            "sendcmpct", 70_014,
            "sendaddrv2", 70_016,
            "wtxidrelay", 70_016);

    private static final int ENCRYPTED_SIZE = 800;

    private final PeerConfig config;
    private final NodeProfile profile;
    private final BlockTree tree;
    private final Context<BitcoinMessage, PeerTimer> context;

    Greetings(PeerConfig config, BlockTree tree, Context<BitcoinMessage, PeerTimer> context) {
        this.config = config;
        this.profile = config.family();
        this.tree = tree;
        this.context = context;
    }

    /// Sends this node's version, unless the peer has received it already.
    void sendVersion(Session session) {
        if (!session.hasSentVersion) {
            session.hasSentVersion = true;
            session.send(new Version(
                    profile.protocol,
                    services(),
                    context.now().getEpochSecond(),
                    NetAddress.NONE,
                    NetAddress.NONE,
                    context.random("nonce").nextLong(),
                    profile.userAgent,
                    tree.height(),
                    true));
        }
    }

    private long services() {
        return config.pruned()
                ? (profile.services & ~Version.SERVES_BLOCKS) | Version.SERVES_LAST_BLOCKS
                : profile.services;
    }

    /// Sends the commands that the peer's version of the protocol knows.
    void sendKnown(Session session, ImmutableList<String> commands) {
        int protocol = session.version.map(Version::protocol).orElse(0);
        commands.stream()
                .filter(command -> protocol >= SINCE.getOrDefault(command, 0))
                .forEach(command -> session.send(greeting(command)));
    }

    private BitcoinMessage greeting(String command) {
        return switch (command) {
            case "ping" -> new Ping(context.random("ping").nextLong());
            case "sendcmpct" ->
                new Other(command, new ChainWriter().putByte(0).putLong(2).toByteString());
            case "feefilter" ->
                new Other(command, new ChainWriter().putLong(1000).toByteString());
            default -> new Other(command, ByteString.empty());
        };
    }

    /// Sends bytes that look like an encrypted handshake.
    void sendRandomBytes(Session session) {
        Rng random = context.random("encrypted");
        byte[] bytes = new byte[ENCRYPTED_SIZE];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) random.below(256);
        }
        bytes[0] = (byte) 0x80; // neither the magic of a network nor text
        session.isEncrypted = true;
        session.send(new InvalidFrame(FrameError.NO_MAGIC, "", "an encrypted handshake", ByteString.of(bytes)));
    }
}
