package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.live.control.Conversation;
import dsim.live.control.Conversation.Stage;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/// Collects the latest [conversations][Conversation] of a host, by the address of the other program's socket.
final class ConversationLog {

    private static final int CONVERSATIONS_MAX = 1000;

    private final Map<Address, Conversation> byPeer = new LinkedHashMap<>();

    /// A further connection to the same server continues the conversation, whereas each caller begins a new one.
    void onStage(Address peer, Stage stage, long nanos) {
        Conversation known = byPeer.get(peer);
        if (known == null || known.stage() == Stage.CONNECTING || stage == Stage.CALLED) {
            put(new Conversation(peer, stage, ByteString.empty(), nanos, false));
        }
    }

    void onRefused(Address peer) {
        byPeer.computeIfPresent(peer, (_, known) -> known.stage() == Stage.CONNECTING ? null : known);
    }

    /// Keeps the first bytes that the codec is about to read.
    void onBytes(Connection connection, ByteBuffer received, long nanos) {
        Conversation known = byPeer.get(connection.socket);
        if (known != null && !connection.isOver()) {
            ByteString before = connection.unreadSize() > 0 ? known.bytes() : ByteString.empty();
            put(known.withBytes(joined(before, received), nanos));
        }
    }

    void afterReading(Connection connection) {
        Conversation known = byPeer.get(connection.socket);
        if (known != null && known.stage() != Stage.HEARD && connection.hasReceived) {
            put(known.heard());
        }
        if (connection.state == Connection.State.OPEN && connection.unreadSize() > 0) {
            byPeer.computeIfPresent(
                    connection.socket,
                    (_, latest) -> latest.incomplete(connection.firstUnread(Conversation.BYTES_MAX)));
        }
    }

    void onClosed(Address peer) {
        byPeer.computeIfPresent(peer, (_, known) -> known.closed());
    }

    /// A caller that has stated its address gets a conversation under that address, because events use it too.
    void onUnreadable(Address peer, ByteBuffer frame, String reason, long nanos) {
        put(byPeer.getOrDefault(peer, new Conversation(peer, Stage.HEARD, ByteString.empty(), nanos, false))
                .refused(
                        joined(ByteString.empty(), frame),
                        reason.substring(0, Math.min(reason.length(), Conversation.BYTES_MAX))));
    }

    void onDatagram(Address peer, ByteBuffer received, long nanos) {
        put(new Conversation(peer, Stage.HEARD, joined(ByteString.empty(), received), nanos, false));
    }

    private static ByteString joined(ByteString before, ByteBuffer received) {
        byte[] bytes = Arrays.copyOf(
                before.toByteArray(), Math.min(Conversation.BYTES_MAX, before.size() + received.remaining()));
        received.get(received.position(), bytes, before.size(), bytes.length - before.size());
        return ByteString.of(bytes);
    }

    private void put(Conversation conversation) {
        byPeer.put(conversation.peer(), conversation);
        if (byPeer.size() > CONVERSATIONS_MAX) {
            byPeer.remove(byPeer.keySet().iterator().next());
        }
    }

    ImmutableList<Conversation> all() {
        return ImmutableList.copyOf(byPeer.values());
    }
}
