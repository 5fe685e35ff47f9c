package dsim.scenarios.program.process;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MapMaker;
import com.google.common.collect.Sets;
import dsim.actor.ByteString;
import dsim.node.Behaviour;
import dsim.scenarios.program.Checker;
import dsim.scenarios.program.Message;
import dsim.scenarios.program.WatchRule;
import dsim.sim.socket.PacketSink;
import dsim.trace.MessageTypes;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The messages of a run that rules or checkers read. A sink must not cause events, so the messages of a node wait here
/// until its program takes them, within the same step.
final class Traffic implements PacketSink {

    private static final ImmutableSet<TraceEvent.Kind> KINDS =
            Sets.immutableEnumSet(TraceEvent.Kind.SEND, TraceEvent.Kind.DELIVER);

    private record Unread(WatchRule.Source source, Message message) {}

    private final Map<String, Deque<Unread>> unread = new HashMap<>();
    private final boolean keepsAll;
    private final boolean readsWholeTexts;
    private final boolean readsWholePickles;
    private final ListMultimap<Long, Checker.Sent> all = LinkedListMultimap.create();

    /// The writes that end in a payload which was split or merged. Payloads are compared by identity.
    private final Map<Object, List<Payload>> writes = new MapMaker().weakKeys().makeMap();

    private final Map<Payload, Supplier<Content>> descriptions =
            new MapMaker().weakKeys().makeMap();

    private Supplier<ByteString> sentLast = ByteString::empty;

    Traffic(List<ProgramNode> nodes, boolean keepsAll) {
        this.keepsAll = keepsAll;
        this.readsWholePickles =
                nodes.stream().allMatch(node -> node.config().edition().has(Behaviour.WHOLE_PICKLES));
        this.readsWholeTexts =
                nodes.stream().allMatch(node -> node.config().edition().has(Behaviour.WHOLE_LINES));
        for (ProgramNode node : nodes) {
            if (node.config().readsMessages()) {
                unread.put(node.name(), new ArrayDeque<>());
            }
        }
    }

    @Override
    public void beforeSend(Supplier<ByteString> bytes) {
        sentLast = bytes;
    }

    @Override
    public void on(TraceEvent event) {
        boolean isSent = event.kind() == TraceEvent.Kind.SEND;
        if (!KINDS.contains(event.kind())) {
            return;
        }
        Deque<Unread> ofNode = unread.get(event.node().host());
        if (ofNode != null) {
            messages(event, isSent)
                    .forEach(each ->
                            ofNode.add(new Unread(isSent ? WatchRule.Source.SENDS : WatchRule.Source.RECEIVES, each)));
        }
        if (keepsAll && isSent) {
            messages(event, true)
                    .forEach(each ->
                            all.put(event.message(), new Checker.Sent(event.timeNanos(), OptionalLong.empty(), each)));
        } else if (keepsAll) {
            all.get(event.message()).replaceAll(sent -> sent.arrivedAt(event.timeNanos()));
        }
    }

    /// Lets rules and checkers read these writes in place of a payload that is going to be sent.
    void readAs(Payload payload, List<Payload> ofProgram) {
        writes.put(payload, ofProgram);
    }

    /// The writes of the program that end in a payload: none in the first part of a split write, and several after a
    /// merge.
    List<Payload> writesEndingIn(Payload payload) {
        return writes.getOrDefault(payload, List.of(payload));
    }

    /// Keeps the text of a payload whose bytes have none, such as a serialized object.
    void describe(Payload payload, Supplier<Content> content) {
        descriptions.put(payload, content);
    }

    private Stream<Message> messages(TraceEvent event, boolean isSent) {
        List<?> written = writes.get(event.subject());
        return (written == null ? Stream.of(event.subject()) : written.stream())
                .map(each -> message(event, isSent, each));
    }

    private Message message(TraceEvent event, boolean isSent, Object subject) {
        Content content = subject instanceof Payload payload ? contentOf(payload) : new Content(subject.toString());
        return new Message(
                (isSent ? event.node() : event.peer()).host(),
                (isSent ? event.peer() : event.node()).host(),
                MessageTypes.nameOf(subject),
                content.text(),
                bytesOf(subject, isSent),
                readsWholeTexts && content.isCut(),
                content.placeholders());
    }

    private ByteString bytesOf(Object subject, boolean isSent) {
        if (subject instanceof Payload payload) {
            return payload.bytes();
        }
        return isSent ? sentLast.get() : ByteString.empty();
    }

    /// The text of a message, which its payload has only in a short form.
    private Content contentOf(Payload payload) {
        Supplier<Content> description = descriptions.get(payload);
        if (description != null) {
            return description.get();
        }
        byte[] bytes = payload.bytes().toByteArray();
        if (readsWholePickles) {
            return Content.withWholePickles(bytes);
        }
        return readsWholeTexts
                ? Content.of(bytes)
                : new Content(Payloads.textOf(bytes).orElse(payload.text()));
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return KINDS;
    }

    /// Passes on the messages that a node has sent or received since the last call.
    void take(String node, BiConsumer<WatchRule.Source, Message> reader) {
        Deque<Unread> ofNode = unread.get(node);
        while (ofNode != null && !ofNode.isEmpty()) {
            Unread next = ofNode.remove();
            reader.accept(next.source, next.message);
        }
    }

    /// All messages in the order in which they were sent, if they are kept.
    ImmutableList<Checker.Sent> all() {
        return ImmutableList.copyOf(all.values());
    }
}
