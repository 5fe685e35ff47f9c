package dsim.scenarios.program.process;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.primitives.Bytes;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.node.Behaviour;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.Variation;
import dsim.sim.socket.Host;
import dsim.sim.socket.Machine;
import dsim.sim.socket.Packet;
import dsim.trace.Payload;
import java.io.ByteArrayOutputStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// Turns the TCP writes of one process into messages. It joins the parts of one message, and splits or merges as
/// `writes` says.
///
/// Even with `writes: whole`, a large or slow write arrives in pieces. This happens if the write exceeds 64 KiB or half
/// of the receive buffer, or if its transfer takes more than 100 ms of virtual time.
final class StreamWrites {

    private final RunState run;
    private final Machine machine;
    private final Host untracedHost;
    private final Function<Address, ProgramSettings.Writes> writesTo;
    private final MessageNaming naming;
    private final Traffic traffic;

    /// Whether [FrameHeaders] are recognized.
    private final boolean knowsFrames;

    /// Whether rules and checkers read the same messages however writes arrive.
    private final boolean keepsMessages;

    /// The writes of this step that are to be merged, by socket.
    private final Map<Integer, ByteArrayOutputStream> held = new LinkedHashMap<>();

    /// The merged writes one by one, unless they are the parts of an HTTP message.
    private final ListMultimap<Integer, Payload> merged = ArrayListMultimap.create();

    /// The last write to each socket in this step, if it may be the length of the next write.
    private final Map<Integer, byte[]> prefixes = new LinkedHashMap<>();

    StreamWrites(RunState run, ProgramNode node, Machine machine, MessageNaming naming) {
        this.run = run;
        this.machine = machine;
        this.untracedHost = machine.host();
        this.writesTo = run.writes(node);
        this.naming = naming;
        this.traffic = run.traffic();
        this.keepsMessages = node.config().edition().has(Behaviour.STABLE_MESSAGES);
        this.knowsFrames = node.config().edition().has(Behaviour.FRAME_HEADERS);
    }

    void add(int socket, byte[] bytes) {
        run.onRelevant(Variation.WRITES);
        byte[] prefix = prefixes.remove(socket);
        if (prefix != null && FrameHeaders.isLengthOf(prefix, bytes)) {
            holdOrSend(socket, Bytes.concat(prefix, bytes), prefix.length);
            return;
        } else if (prefix != null) {
            holdOrSend(socket, prefix, 0);
        }
        if (knowsFrames && FrameHeaders.isObjectStreamHeader(bytes) && !held.containsKey(socket)) {
            // It cannot wait for the first object: the peer may have to read it before either side goes on.
            machine.host().write(socket, Packet.Untraced.BYTES, ByteString.of(bytes));
        } else if (knowsFrames && FrameHeaders.mayBeLength(bytes)) {
            prefixes.put(socket, bytes);
        } else {
            holdOrSend(socket, bytes, 0);
        }
    }

    private void holdOrSend(int socket, byte[] bytes, int prefixBytes) {
        ProgramSettings.Writes writes = writesTo.apply(untracedHost.peerOf(socket));
        boolean isHttp = (keepsMessages || writes == ProgramSettings.Writes.WHOLE)
                && !merged.containsKey(socket)
                && (held.containsKey(socket) || Payloads.isHttpHead(bytes));
        if (isHttp || writes == ProgramSettings.Writes.MERGED) {
            held.computeIfAbsent(socket, _ -> new ByteArrayOutputStream()).writeBytes(bytes);
            if (keepsMessages && !isHttp) {
                merged.put(socket, naming.ofFrame(bytes, prefixBytes));
            }
        } else {
            send(socket, naming.ofFrame(bytes, prefixBytes));
        }
    }

    private void send(int socket, Payload whole) {
        int size = whole.bytes().size();
        if (writesTo.apply(untracedHost.peerOf(socket)) == ProgramSettings.Writes.SPLIT && size > 1) {
            List<Payload> parts =
                    MessageNaming.split(whole, 1 + machine.random("splits").below(size - 1));
            traffic.readAs(parts.get(0), List.of());
            traffic.readAs(parts.get(1), List.of(whole));
            parts.forEach(part -> write(socket, part));
            return;
        } else if (merged.containsKey(socket)) {
            traffic.readAs(whole, merged.removeAll(socket));
        }
        write(socket, whole);
    }

    private void write(int socket, Payload payload) {
        machine.host().write(socket, payload, payload.bytes());
    }

    /// The number of bytes that the process has written to a socket, but that are not in its send buffer yet.
    int heldBytes(int socket) {
        return (held.containsKey(socket) ? held.get(socket).size() : 0)
                + (prefixes.containsKey(socket) ? prefixes.get(socket).length : 0);
    }

    /// Sends all writes that were held back.
    void flush() {
        prefixes.forEach((socket, bytes) -> holdOrSend(socket, bytes, 0));
        prefixes.clear();
        held.forEach((socket, bytes) -> send(socket, naming.of(bytes.toByteArray(), false)));
        held.clear();
    }
}
