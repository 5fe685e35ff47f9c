package dsim.algorithms.raft;

import com.google.common.base.Splitter;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.HostContext;
import dsim.algorithms.raft.RaftInput.Get;
import dsim.algorithms.raft.RaftInput.Put;
import dsim.check.Operation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The state machine of a node: a map that the committed commands read and write. A command names its request, such as
/// `put n1#3 a=v` and `get n1#4 a`. The node of that request answers when it applies the command.
final class KeyValueStore {

    private static final String LIVE_HOST = "127.0.0.1";

    private final HostContext<?, ?> context;
    private final Map<String, String> values = new HashMap<>();

    /// A forwarded command may be duplicated, and must take effect once (section 8 of the paper).
    private final Set<String> applied = new HashSet<>();

    /// The operations of this node's clients, by their commands.
    private final Map<String, Long> waiting = new HashMap<>();

    private long operations;

    KeyValueStore(Context<?, ?> context) {
        this.context = HostContext.of(context);
        this.operations = this.context.processBase() + context.requestBase();
    }

    /// Begins a write, and returns its command.
    String begin(Put put) {
        return begin(
                new Operation.Write(++operations, put.key(), put.value()),
                "put",
                escaped(put.key()) + "=" + put.value());
    }

    /// Begins a read, and returns its command.
    String begin(Get get) {
        return begin(new Operation.Read(++operations, get.key()), "get", escaped(get.key()));
    }

    private String begin(Operation operation, String verb, String argument) {
        String command = verb + " " + nodeName() + "#" + operation.id() + " " + argument;
        context.emit(operation);
        waiting.put(command, operation.id());
        return command;
    }

    /// The nodes of a live run share their host, and differ only in the ports that the operating system has chosen.
    private String nodeName() {
        Address self = context.self();
        return self.host().equals(LIVE_HOST) ? self.toString() : self.host();
    }

    private static String escaped(String key) {
        return key.replace("%", "%25").replace("=", "%3D");
    }

    /// Applies a command. Commands of other forms leave the map as it is.
    void apply(String command) {
        List<String> words = Splitter.on(' ').limit(3).splitToList(command);
        if (words.size() < 3 || !applied.add(command)) {
            return;
        }
        List<String> entry = Splitter.on('=').limit(2).splitToList(words.get(2));
        boolean isWrite = words.get(0).equals("put") && entry.size() == 2;
        if (isWrite) {
            values.put(entry.get(0), entry.get(1));
        }
        Long operation = waiting.remove(command);
        if (operation != null) {
            context.emit(new Operation.Done(
                    operation, isWrite ? Optional.empty() : Optional.ofNullable(values.get(entry.get(0)))));
        }
    }
}
