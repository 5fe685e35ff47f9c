package dsim.scenarios.show.export;

import dsim.actor.Address;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Transport;
import dsim.document.Numbers;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.show.diagram.EventFilter;
import dsim.trace.MessageIdentity;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import dsim.trace.TraceSink;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Captures the messages of a run as pcapng, the format of Wireshark (M. Tüxen and others, _PCAP Now Generic Capture
/// File Format_, draft-ietf-opsawg-pcapng): the frames of the protocol in UDP or TCP over IPv4, as they leave their
/// senders. The n-th node has the address 10.0.0.n, resolved to its name, and the identity of each message is the
/// comment of its packet.
///
/// Java's `ObjectOutputStream` begins with a header of four bytes. By default, this header does not count as a message,
/// so it is missing from the capture.
public final class PacketCapture implements TraceSink {

    private static final int SECTION_BLOCK = 0x0A0D0D0A;
    private static final int INTERFACE_BLOCK = 1;
    private static final int NAMES_BLOCK = 4;
    private static final int PACKET_BLOCK = 6;
    private static final int BYTE_ORDER = 0x1A2B3C4D;
    private static final short RAW_IP = 101;
    private static final short COMMENT = 1;
    private static final short TIME_RESOLUTION = 9;
    private static final byte NANOSECONDS = 9;
    private static final int NETWORK = 10 << 24;
    private static final short PORT = 9000;
    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final int PUSH_ACKNOWLEDGE = 0x18;

    /// The most data in one packet. Longer frames take several on a stream, and are cut in a datagram.
    private static final int DATA_MAX = 65_000;

    private record Message(long atNanos, MessageIdentity identity, Address to, Object content) {}

    /// One direction of a connection.
    private record Link(Address from, Address to) {}

    private final EventFilter filter;
    private final MessageIdentity.Counter identities = new MessageIdentity.Counter();
    private final List<Message> messages = new ArrayList<>();
    private final Map<Address, Integer> hosts = new LinkedHashMap<>();
    private final Map<Link, Integer> sequences = new LinkedHashMap<>();
    private long sent;

    /// Captures the selected messages.
    public PacketCapture(EventFilter filter) {
        this.filter = filter;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == Kind.SEND) {
            sent++;
            MessageIdentity identity = identities.next(event.node(), event.peer(), event.subject());
            if (filter.selects(
                            event.timeNanos(), event.node().host(), event.peer().host())
                    && filter.selects(event.subject())) {
                messages.add(new Message(event.timeNanos(), identity, event.peer(), event.subject()));
            }
        }
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// How many messages of the run are there.
    public String extent() {
        return Numbers.grouped(messages.size()) + " of " + Numbers.grouped(sent) + " messages";
    }

    /// Writes the file of the finished run. It can have hundreds of megabytes, so it is passed on block by block.
    public void write(Scenario scenario, Consumer<byte[]> blocks) {
        Map<Address, Transport<?>> transports = new LinkedHashMap<>();
        for (Group group : scenario.groups()) {
            Transport<?> transport = group.program().transport();
            group.addresses().forEach(node -> transports.put(node, transport));
        }
        transports.keySet().forEach(this::host);
        messages.forEach(message -> host(message.to()));
        blocks.accept(block(
                SECTION_BLOCK,
                body(16).putInt(BYTE_ORDER)
                        .putShort((short) 1)
                        .putShort((short) 0)
                        .putLong(-1),
                scenario.name() + ": " + extent()));
        blocks.accept(block(
                INTERFACE_BLOCK,
                body(20).putShort(RAW_IP)
                        .putShort((short) 0)
                        .putInt(0)
                        .putShort(TIME_RESOLUTION)
                        .putShort((short) 1)
                        .putInt(NANOSECONDS)
                        .putInt(0),
                ""));
        blocks.accept(names());
        Map<Link, Codec<?>> codecs = new LinkedHashMap<>();
        for (Message message : messages) {
            Link link = new Link(message.identity().from(), message.to());
            Transport<?> transport = transports.get(link.from());
            if (transport != null) {
                Codec<?> codec = codecs.computeIfAbsent(link, _ -> transport.codec(link.from()));
                boolean isDatagram = message.content() instanceof Payload payload && payload.isDatagram();
                packets(
                        message,
                        link,
                        isDatagram ? Transport.Kind.DATAGRAM : transport.kind(),
                        frame(codec, message.content()),
                        blocks);
            }
        }
    }

    private int host(Address node) {
        return hosts.computeIfAbsent(node, _ -> hosts.size() + 1);
    }

    @SuppressWarnings("unchecked") // a node sends messages of its own transport
    private static <M> byte[] frame(Codec<M> codec, Object message) {
        ByteSink frame = new ByteSink();
        codec.encode((M) message, frame);
        return frame.toByteArray();
    }

    // ---- packets

    private void packets(Message message, Link link, Transport.Kind kind, byte[] frame, Consumer<byte[]> blocks) {
        int begin = 0;
        do {
            byte[] data = Arrays.copyOfRange(frame, begin, Math.min(frame.length, begin + DATA_MAX));
            byte[] packet = packet(link, kind, data);
            long nanos = TraceEvent.EPOCH.getEpochSecond() * 1_000_000_000 + message.atNanos();
            ByteBuffer body = body(20 + padded(packet.length))
                    .putInt(0)
                    .putInt((int) (nanos >>> 32))
                    .putInt((int) nanos)
                    .putInt(packet.length)
                    .putInt(packet.length)
                    .put(packet);
            blocks.accept(block(PACKET_BLOCK, body, message.identity().toString()));
            begin += DATA_MAX;
        } while (begin < frame.length && kind == Transport.Kind.STREAM);
    }

    /// An IPv4 packet.
    private byte[] packet(Link link, Transport.Kind kind, byte[] data) {
        boolean isStream = kind == Transport.Kind.STREAM;
        int length = (isStream ? 20 : 8) + data.length;
        ByteBuffer packet = ByteBuffer.allocate(20 + length);
        packet.putShort((short) 0x4500).putShort((short) (20 + length)).putInt(0);
        packet.put((byte) 64).put((byte) (isStream ? TCP : UDP)).putShort((short) 0);
        packet.putInt(NETWORK + host(link.from())).putInt(NETWORK + host(link.to()));
        packet.putShort(10, checksum(packet, 0, 20, 0));
        packet.putShort(PORT).putShort(PORT);
        if (isStream) {
            int sequence = sequences.merge(link, data.length, Integer::sum) - data.length;
            packet.putInt(1 + sequence).putInt(1 + sequences.getOrDefault(new Link(link.to(), link.from()), 0));
            packet.putShort((short) (5 << 12 | PUSH_ACKNOWLEDGE))
                    .putShort((short) -1)
                    .putInt(0);
            packet.put(data);
            packet.putShort(36, checksum(packet, 12, 20 + length, TCP + length));
        } else {
            packet.putShort((short) length).putShort((short) 0).put(data); // 0: without a checksum
        }
        return packet.array();
    }

    /// The checksum of the Internet protocols (RFC 1071).
    private static short checksum(ByteBuffer packet, int from, int to, int initial) {
        long sum = initial;
        for (int i = from; i < to; i += 2) {
            sum += i + 1 < to ? packet.getShort(i) & 0xFFFF : (packet.get(i) & 0xFF) << 8;
        }
        while (sum > 0xFFFF) {
            sum = (sum & 0xFFFF) + (sum >>> 16);
        }
        return (short) ~sum;
    }

    // ---- blocks

    private byte[] names() {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        hosts.forEach((node, host) -> {
            byte[] name = node.host().getBytes(StandardCharsets.UTF_8);
            int length = 4 + name.length + 1;
            ByteBuffer address = ByteBuffer.allocate(4).putInt(NETWORK + host);
            records.writeBytes(body(4 + padded(length))
                    .putShort((short) 1)
                    .putShort((short) length)
                    .put(address.array())
                    .put(name)
                    .array());
        });
        return block(NAMES_BLOCK, body(records.size() + 4).put(records.toByteArray()), "");
    }

    private static ByteBuffer body(int length) {
        return ByteBuffer.allocate(length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private static int padded(int length) {
        return length + 3 & ~3;
    }

    private static byte[] block(int type, ByteBuffer body, String comment) {
        byte[] text = comment.getBytes(StandardCharsets.UTF_8);
        int options = text.length == 0 ? 0 : 8 + padded(text.length);
        int length = 12 + body.capacity() + options;
        byte[] bytes = new byte[length];
        ByteBuffer block = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        block.putInt(type).putInt(length).put(body.rewind());
        if (options > 0) {
            block.putShort(COMMENT).putShort((short) text.length).put(text);
        }
        block.putInt(length - 4, length);
        return bytes;
    }
}
