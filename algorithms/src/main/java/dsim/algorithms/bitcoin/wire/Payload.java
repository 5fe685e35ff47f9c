package dsim.algorithms.bitcoin.wire;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.ChainReader;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Other;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Ping;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Pong;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.NetAddress;
import dsim.codec.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Encodes and decodes payloads. Tolerates harmless deviations, as real nodes do: extra bytes after small messages,
/// missing fields of old versions, and pings without a nonce. Blocks must have their exact size.
final class Payload {

    /// Size of a command, padded with zeros.
    static final int COMMAND_SIZE = 12;

    private static final int LOCATOR_MAX = 101;
    private static final int ITEMS_MAX = 50_000;
    private static final int USER_AGENT_MAX = 256;
    private static final int ADDRESSES_MAX = 1000;

    /// The longest list of each message for which nodes disconnect. Source: `net_processing.cpp` of Bitcoin Core.
    private static final ImmutableMap<String, Integer> LIST_LIMITS = ImmutableMap.of(
            "getheaders", LOCATOR_MAX,
            "getblocks", LOCATOR_MAX,
            "inv", ITEMS_MAX,
            "getdata", ITEMS_MAX,
            "headers", Headers.LIMIT,
            "addr", ADDRESSES_MAX,
            "addrv2", ADDRESSES_MAX);

    /// How the messages of a type are encoded.
    private record Form<M extends BitcoinMessage>(
            String command, Class<M> type, BiConsumer<M, ChainWriter> write, ChainReader.Element<M> read) {

        private void write(BitcoinMessage message, ChainWriter out) {
            write.accept(type.cast(message), out);
        }
    }

    private static final ImmutableList<Form<?>> FORMS = ImmutableList.of(
            new Form<>("version", Version.class, Payload::writeVersion, Payload::readVersion),
            new Form<>("verack", Verack.class, (_, _) -> {}, _ -> new Verack()),
            new Form<>("ping", Ping.class, (ping, out) -> out.putLong(ping.nonce()), in -> new Ping(in.takeLong())),
            new Form<>("pong", Pong.class, (pong, out) -> out.putLong(pong.nonce()), in -> new Pong(in.takeLong())),
            new Form<>(
                    "getheaders",
                    GetHeaders.class,
                    (get, out) -> writeLocator(get.protocol(), get.locator(), get.stop(), out),
                    in -> new GetHeaders(in.takeInt(), readLocator(in), in.takeHash())),
            new Form<>(
                    "headers",
                    Headers.class,
                    (headers, out) -> out.putList(headers.headers(), Payload::writeHeader),
                    in -> new Headers(in.takeList(BlockHeader.SIZE + 1, Payload::readHeader))),
            new Form<>(
                    "getblocks",
                    GetBlocks.class,
                    (get, out) -> writeLocator(get.protocol(), get.locator(), get.stop(), out),
                    in -> new GetBlocks(in.takeInt(), readLocator(in), in.takeHash())),
            new Form<>("inv", Inv.class, (inv, out) -> writeItems(inv.items(), out), in -> new Inv(readItems(in))),
            new Form<>(
                    "getdata",
                    GetData.class,
                    (get, out) -> writeItems(get.items(), out),
                    in -> new GetData(readItems(in))),
            new Form<>(
                    "notfound",
                    NotFound.class,
                    (not, out) -> writeItems(not.items(), out),
                    in -> new NotFound(readItems(in))),
            new Form<>(
                    "block",
                    BlockMessage.class,
                    (it, out) -> it.block().write(out),
                    in -> new BlockMessage(in.takeLast(Block::read))),
            new Form<>("reject", Reject.class, Payload::writeReject, Payload::readReject));

    private static final ImmutableMap<Class<?>, Form<?>> BY_TYPE = Maps.uniqueIndex(FORMS, Form::type);
    private static final ImmutableMap<String, Form<?>> BY_COMMAND = Maps.uniqueIndex(FORMS, Form::command);

    private Payload() {}

    private static Form<?> formOf(BitcoinMessage message) {
        return Objects.requireNonNull(BY_TYPE.get(message.getClass()), message::toString);
    }

    static String command(BitcoinMessage message) {
        return message instanceof Other other
                ? other.command()
                : formOf(message).command();
    }

    static byte[] of(BitcoinMessage message) {
        if (message instanceof Other other) {
            return other.payload().toByteArray();
        }
        ChainWriter out = new ChainWriter();
        formOf(message).write(message, out);
        return out.toByteArray();
    }

    /// Says how the list in a payload exceeds its limit, if it does.
    static Optional<String> excess(String command, byte[] payload) throws MalformedMessageException {
        Integer limit = LIST_LIMITS.get(command);
        if (limit == null || payload.length <= limit) {
            return Optional.empty();
        }
        ChainReader in = new ChainReader(payload);
        if (command.equals("getheaders") || command.equals("getblocks")) {
            in.takeInt(); // the protocol version
        }
        long count = in.takeCompactSize();
        return count > limit
                ? Optional.of("'" + command + "' has a list of " + count + " elements, the limit is " + limit)
                : Optional.empty();
    }

    static BitcoinMessage read(String command, byte[] payload) throws MalformedMessageException {
        Form<?> form = BY_COMMAND.get(command);
        boolean isOldPing = command.equals("ping") && payload.length == 0; // as before BIP 31
        return form == null || isOldPing
                ? new Other(command, ByteString.of(payload))
                : form.read().read(new ChainReader(payload));
    }

    private static void writeVersion(Version version, ChainWriter out) {
        out.putInt(version.protocol()).putLong(version.services()).putLong(version.time());
        writeAddress(version.receiver(), out);
        writeAddress(version.sender(), out);
        out.putLong(version.nonce())
                .putCountedBytes(latin(version.userAgent()))
                .putInt(version.startHeight())
                .putByte(version.relay() ? 1 : 0);
    }

    /// Old versions omit the last fields.
    private static Version readVersion(ChainReader in) throws MalformedMessageException {
        int protocol = in.takeInt();
        long services = in.takeLong();
        long time = in.takeLong();
        NetAddress receiver = readAddress(in);
        NetAddress sender = in.remaining() > 0 ? readAddress(in) : NetAddress.NONE;
        long nonce = in.remaining() > 0 ? in.takeLong() : 0;
        ByteString userAgent = in.remaining() > 0 ? in.takeCountedBytes() : ByteString.empty();
        if (userAgent.size() > USER_AGENT_MAX) {
            throw new MalformedMessageException(
                    "a user agent of " + userAgent.size() + " bytes, the limit is " + USER_AGENT_MAX);
        }
        int startHeight = in.remaining() > 0 ? in.takeInt() : 0;
        boolean relay = in.remaining() == 0 || in.takeByte() != 0;
        return new Version(protocol, services, time, receiver, sender, nonce, latin(userAgent), startHeight, relay);
    }

    private static void writeAddress(NetAddress address, ChainWriter out) {
        out.putLong(address.services())
                .putBytes(address.ip())
                .putByte(address.port() >>> Byte.SIZE)
                .putByte(address.port());
    }

    private static NetAddress readAddress(ChainReader in) throws MalformedMessageException {
        return new NetAddress(
                in.takeLong(), in.takeBytes(NetAddress.IP_SIZE), in.takeByte() << Byte.SIZE | in.takeByte());
    }

    private static void writeReject(Reject reject, ChainWriter out) {
        out.putCountedBytes(latin(reject.command())).putByte(reject.code()).putCountedBytes(latin(reject.reason()));
        reject.subject().ifPresent(out::putHash);
    }

    private static Reject readReject(ChainReader in) throws MalformedMessageException {
        return new Reject(
                latin(in.takeCountedBytes()),
                in.takeByte(),
                latin(in.takeCountedBytes()),
                in.remaining() < Hash256.SIZE ? Optional.empty() : Optional.of(in.takeHash()));
    }

    private static void writeLocator(int protocol, ImmutableList<Hash256> locator, Hash256 stop, ChainWriter out) {
        out.putInt(protocol).putList(locator, (hash, to) -> to.putHash(hash)).putHash(stop);
    }

    private static ImmutableList<Hash256> readLocator(ChainReader in) throws MalformedMessageException {
        return in.takeList(Hash256.SIZE, ChainReader::takeHash);
    }

    private static void writeItems(ImmutableList<InventoryItem> items, ChainWriter out) {
        out.putList(items, (item, to) -> to.putInt(item.type()).putHash(item.hash()));
    }

    private static ImmutableList<InventoryItem> readItems(ChainReader in) throws MalformedMessageException {
        int itemSize = Integer.BYTES + Hash256.SIZE;
        ImmutableList<InventoryItem> items =
                in.takeList(itemSize, from -> new InventoryItem(from.takeInt(), from.takeHash()));
        if (items.size() > ITEMS_MAX) {
            throw new MalformedMessageException("a list of " + items.size() + " elements, the limit is " + ITEMS_MAX);
        }
        return items;
    }

    /// Each header is followed by the number of its transactions, which is always 0.
    private static void writeHeader(BlockHeader header, ChainWriter out) {
        header.write(out);
        out.putByte(0);
    }

    private static BlockHeader readHeader(ChainReader in) throws MalformedMessageException {
        BlockHeader header = BlockHeader.read(in);
        in.takeCompactSize();
        return header;
    }

    /// The first four bytes of the double SHA-256, in big-endian order.
    static int checksum(byte[] payload) {
        return Ints.fromByteArray(Hash256.ofContent(payload).bytes().toByteArray());
    }

    /// An encoded command.
    ///
    /// @throws IllegalArgumentException if it has more than 12 characters
    static ByteString commandBytes(String command) {
        if (command.length() > COMMAND_SIZE) {
            throw new IllegalArgumentException(
                    "a command may have at most " + COMMAND_SIZE + " characters, not " + command.length());
        }
        return ByteString.of(Arrays.copyOf(command.getBytes(StandardCharsets.ISO_8859_1), COMMAND_SIZE));
    }

    /// A decoded command without padding. Other characters than ASCII are kept, so that the command stays distinct.
    static String commandOf(byte[] name) {
        return CharMatcher.is('\0').trimTrailingFrom(new String(name, StandardCharsets.ISO_8859_1));
    }

    private static ByteString latin(String text) {
        return ByteString.of(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String latin(ByteString bytes) {
        return new String(bytes.toByteArray(), StandardCharsets.ISO_8859_1);
    }
}
