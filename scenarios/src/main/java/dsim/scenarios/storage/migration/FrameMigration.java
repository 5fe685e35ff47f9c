package dsim.scenarios.storage.migration;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Bytes;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Migrates the frames of the record transport in a recording of format 1. The id of a protocol and the tag of a
/// message follow from the names of the message types, so the current actors would drop these frames. Other bytes stay
/// as they are.
final class FrameMigration {

    private static final int FRAME_BYTES_MAX = 1 << 20;

    /// The protocols, by their ids in format 1.
    private static final ImmutableMap<Integer, Protocol> PROTOCOLS = ImmutableMap.of(
            0xbb7af58d, Protocol.of(0x62a97bca, "bully", "Alive Election Leading Probe ProbeAnswer StartElection"),
            0x270252b7, Protocol.of(0x897d5228, "ring", "Coordinator Election Probe ProbeAnswer StartElection Taken"),
            0x8dee6bcb, Protocol.of(0x1a97c059, "chang-roberts", "Elected Election StartElection"),
            0x4b8d4a23,
                    Protocol.of(
                            0x3f578653,
                            "gossip",
                            "Accepted Connect Connected Dead LivenessReply LivenessRequest Peers Refused Register Rumour Say"));

    /// The incomplete frame of each connection that carries one of the protocols.
    private final Map<String, byte[]> incomplete = new HashMap<>();

    /// A protocol as it is now.
    ///
    /// @param tags by the tags of format 1; a tag is the position of a type in alphabetical order
    private record Protocol(int id, List<Integer> tags) {

        static Protocol of(int id, String family, String earlierTypes) {
            Map<String, String> renamed = MessageNames.ofFamily(family);
            List<String> types = Splitter.on(' ')
                    .splitToStream(earlierTypes)
                    .map(type -> renamed.getOrDefault(type, type))
                    .toList();
            return new Protocol(
                    id,
                    types.stream()
                            .map(ImmutableList.sortedCopyOf(types)::indexOf)
                            .toList());
        }
    }

    static byte[] datagram(byte[] received) {
        ByteBuffer frame = ByteBuffer.wrap(received.clone());
        migrate(frame);
        return frame.array();
    }

    /// The frames that received bytes complete; the rest is held back until its frame is complete.
    byte[] stream(String connection, byte[] received) {
        byte[] bytes = Bytes.concat(incomplete.getOrDefault(connection, new byte[0]), received);
        ByteBuffer frames = ByteBuffer.wrap(bytes);
        boolean beginsProtocol =
                bytes.length >= 2 * Integer.BYTES && PROTOCOLS.containsKey(frames.getInt(Integer.BYTES));
        if (incomplete.remove(connection) == null && !beginsProtocol) {
            return bytes;
        }
        int end = 0;
        while (bytes.length - end >= Integer.BYTES) {
            int length = frames.getInt(end);
            if (length < 0 || length > FRAME_BYTES_MAX) {
                return bytes; // the node drops the connection here
            } else if (end + Integer.BYTES + length > bytes.length) {
                break;
            }
            migrate(frames.slice(end + Integer.BYTES, length));
            end += Integer.BYTES + length;
        }
        incomplete.put(connection, Arrays.copyOfRange(bytes, end, bytes.length));
        return Arrays.copyOf(bytes, end);
    }

    /// Changes a frame in place. It begins with the id, the sender's host behind its length, the port, and the tag.
    private static void migrate(ByteBuffer frame) {
        Protocol protocol = frame.limit() > Integer.BYTES ? PROTOCOLS.get(frame.getInt(0)) : null;
        if (protocol == null) {
            return;
        }
        int tagAt = Integer.BYTES + 1 + Byte.toUnsignedInt(frame.get(Integer.BYTES)) + Short.BYTES;
        if (tagAt < frame.limit()
                && Byte.toUnsignedInt(frame.get(tagAt)) < protocol.tags().size()) {
            frame.putInt(0, protocol.id())
                    .put(tagAt, protocol.tags().get(frame.get(tagAt)).byteValue());
        }
    }
}
