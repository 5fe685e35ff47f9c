package dsim.algorithms.bitcoin.protocol;

import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import java.nio.charset.StandardCharsets;

/// The message by which a node of dsim that serves regtest in place of the main network says so to a client of that
/// network. Other clients see a message of a foreign network, and disconnect.
public final class Referral {

    private static final String COMMAND = "useregtest";

    public static final BitcoinMessage MESSAGE = new BitcoinMessage.Other(COMMAND, ByteString.of(new byte[0]));

    private Referral() {}

    /// Whether a frame that the client could not read is this message.
    public static boolean is(InvalidFrame frame) {
        return frame.error() == FrameError.OTHER_NETWORK
                && new String(frame.bytes().toByteArray(), StandardCharsets.ISO_8859_1)
                        .startsWith(COMMAND, Integer.BYTES);
    }
}
