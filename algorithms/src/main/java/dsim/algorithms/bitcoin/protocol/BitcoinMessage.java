package dsim.algorithms.bitcoin.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithm.advice.MaybeForeign;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.document.Numbers;
import dsim.trace.Captioned;
import dsim.trace.Routine;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Optional;

/// Messages between Bitcoin nodes. Messages that are not needed for blocks are [Other]. Their text has one line,
/// whatever their size.
public sealed interface BitcoinMessage {

    /// Starts the handshake.
    ///
    /// @param protocol version of the protocol
    /// @param services offered by the sender, one bit each
    /// @param time clock of the sender, in seconds since 1970
    /// @param nonce random number, by which a node notices that it has connected to itself
    /// @param userAgent name of the program, one character per byte
    /// @param startHeight height of the sender's tip
    /// @param relay whether the sender wants to receive transactions
    record Version(
            int protocol,
            long services,
            long time,
            NetAddress receiver,
            NetAddress sender,
            long nonce,
            String userAgent,
            int startHeight,
            boolean relay)
            implements BitcoinMessage {

        public static final long SERVES_BLOCKS = 1;

        public static final long SERVES_WITNESSES = 8;

        /// Serves at least the last 288 blocks.
        public static final long SERVES_LAST_BLOCKS = 1024;

        /// Whether all bits of a service are set.
        public boolean offers(long service) {
            return (services & service) == service;
        }

        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT,
                    "version: protocol %d, services 0x%x, %s, height %d",
                    protocol,
                    services,
                    userAgent,
                    startHeight);
        }
    }

    record Verack() implements BitcoinMessage {
        @Override
        public String toString() {
            return "verack";
        }
    }

    record Ping(long nonce) implements BitcoinMessage, Routine {
        @Override
        public String toString() {
            return "ping: nonce " + Long.toHexString(nonce);
        }
    }

    /// Answers a ping with the same nonce.
    record Pong(long nonce) implements BitcoinMessage, Routine {
        @Override
        public String toString() {
            return "pong: nonce " + Long.toHexString(nonce);
        }
    }

    /// Requests the headers after the first known block of a locator.
    ///
    /// @param locator hashes, the latest first
    /// @param stop the last wanted block, or [Hash256#ZERO] for as many headers as possible
    record GetHeaders(int protocol, ImmutableList<Hash256> locator, Hash256 stop) implements BitcoinMessage {
        @Override
        public String toString() {
            return "getheaders: " + from(locator);
        }
    }

    /// Consecutive headers. Fewer than {@value #LIMIT} mean that the last one is the tip.
    record Headers(ImmutableList<BlockHeader> headers) implements BitcoinMessage {

        public static final int LIMIT = 2000;

        /// Maximum number of new blocks that a node announces by their headers (BIP 130).
        public static final int ANNOUNCED_MAX = 8;

        @Override
        public String toString() {
            return "headers: " + headers.size()
                    + (headers.isEmpty()
                            ? ""
                            : ", the last " + headers.getLast().hash());
        }
    }

    /// Requests the block hashes after the first known block of a locator. Answered by [Inv].
    record GetBlocks(int protocol, ImmutableList<Hash256> locator, Hash256 stop) implements BitcoinMessage {
        @Override
        public String toString() {
            return "getblocks: " + from(locator);
        }
    }

    /// Announces blocks and transactions, or answers [GetBlocks].
    record Inv(ImmutableList<InventoryItem> items) implements BitcoinMessage {

        /// Maximum number of blocks in an answer to [GetBlocks].
        public static final int BLOCKS_LIMIT = 500;

        @Override
        public String toString() {
            return "inv: " + text(items);
        }
    }

    /// Requests blocks and transactions.
    record GetData(ImmutableList<InventoryItem> items) implements BitcoinMessage {
        @Override
        public String toString() {
            return "getdata: " + text(items);
        }
    }

    /// Answers a request for unknown blocks and transactions.
    record NotFound(ImmutableList<InventoryItem> items) implements BitcoinMessage {
        @Override
        public String toString() {
            return "notfound: " + text(items);
        }
    }

    record BlockMessage(Block block) implements BitcoinMessage, Captioned {
        @Override
        public String caption() {
            return block.hash() + ", " + Numbers.counted(block.transactions().size(), "transaction") + ", "
                    + Numbers.counted(block.size(), "byte");
        }

        @Override
        public String toString() {
            return "block: " + block.hash() + ", " + block.transactions().size() + " transactions, " + block.size()
                    + " bytes";
        }
    }

    /// Rejects a message (BIP 61). Bitcoin Core has not sent it since version 0.20.
    ///
    /// @param command of the rejected message
    /// @param code 0x01 malformed, 0x10 invalid, 0x11 obsolete, 0x12 duplicate, 0x40 nonstandard, 0x42 fee too low,
    ///     0x43 checkpoint
    /// @param reason one character per byte
    /// @param subject the hash of the rejected block or transaction
    record Reject(String command, int code, String reason, Optional<Hash256> subject) implements BitcoinMessage {

        public String codeName() {
            return switch (code) {
                case 0x01 -> "malformed";
                case 0x10 -> "invalid";
                case 0x11 -> "obsolete";
                case 0x12 -> "duplicate";
                case 0x40 -> "nonstandard";
                case 0x41 -> "dust";
                case 0x42 -> "insufficient fee";
                case 0x43 -> "checkpoint";
                default -> "unknown";
            };
        }

        @Override
        public String toString() {
            return String.format(Locale.ROOT, "reject of '%s': 0x%02x %s, \"%s\"", command, code, codeName(), reason);
        }
    }

    /// Any other message.
    ///
    /// @param command at most 12 ASCII characters, such as `sendcmpct`
    record Other(String command, ByteString payload) implements BitcoinMessage {
        @Override
        public String toString() {
            return command + ": " + payload.size() + " bytes";
        }
    }

    /// Part of a large message has arrived. Not sent by nodes: it shows that a slow transfer makes progress.
    ///
    /// @param received size of the payload so far, in bytes
    /// @param size of the payload, in bytes
    record Receiving(String command, int received, int size) implements BitcoinMessage {
        @Override
        public String toString() {
            return command + ": " + received + " of " + size + " bytes";
        }
    }

    /// Received bytes that are not a message. Passed on to the actor, so that it can react. When sent, the bytes are
    /// written unchanged.
    ///
    /// @param command of the message, if known; otherwise empty
    /// @param description what is wrong
    /// @param bytes the first of them
    record InvalidFrame(FrameError error, String command, String description, ByteString bytes)
            implements BitcoinMessage, MaybeForeign {
        @Override
        public Optional<ByteString> foreignBytes() {
            return error == FrameError.NO_MAGIC ? Optional.of(bytes) : Optional.empty();
        }

        /// The network that the first four bytes name, if the frame was refused because it belongs to another network.
        public Optional<BitcoinNetwork> otherNetwork() {
            return error == FrameError.OTHER_NETWORK
                    ? BitcoinNetwork.ofMagic(
                            ByteBuffer.wrap(bytes.toByteArray()).getInt())
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return "invalid frame: " + description;
        }
    }

    private static String from(ImmutableList<Hash256> locator) {
        return locator.isEmpty() ? "no locator" : "from " + locator.getFirst();
    }

    private static String text(ImmutableList<InventoryItem> items) {
        return items.size() + (items.isEmpty() ? "" : ", the first " + items.getFirst());
    }
}
