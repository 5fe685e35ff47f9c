package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dsim.actor.Address;
import dsim.algorithm.Appearance;
import dsim.network.DropReason;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.text.EventText;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The state of a run at one instant, as the player's panel shows it. It keeps no history, so its memory does not grow
/// with the run.
public final class Moment implements GroupPicture {

    /// A message that was sent or received at a time.
    record Message(long atNanos, Address from, Address to, Object content) {}

    /// The state of one node.
    static final class Node {
        final String name;
        final String group;
        String state = "not started";
        Appearance look = PLAIN;

        @Nullable
        Message lastSent;

        @Nullable
        Message lastReceived;

        /// The node's last reports, if it runs a program.
        String lastReport = "";

        Node(String name, String group) {
            this.name = name;
            this.group = group;
        }
    }

    private static final Appearance PLAIN = Appearance.of("");

    final long nanos;
    final boolean isLive;
    final Map<String, Node> nodes = new LinkedHashMap<>();

    private final AppearanceRecorder appearances = new AppearanceRecorder();
    private final LiveMessages liveMessages;

    /// The copies of each message that have neither arrived nor been dropped.
    private final ListMultimap<Long, Message> waiting =
            MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

    /// A live run does not see every loss, so its messages count as under way only if they arrive later.
    private final List<Message> arrivingLater = new ArrayList<>();

    /// The id of the latest arrival. One write can arrive as several messages with the same id.
    private long lastArrival;

    private long lastEventNanos;

    /// Creates the state after all events up to and including an instant.
    public Moment(Scenario scenario, boolean isLive, long nanos) {
        this.isLive = isLive;
        this.nanos = nanos;
        this.liveMessages = new LiveMessages().among(scenario);
        appearances.listenTo(scenario);
        scenario.groups()
                .forEach(group ->
                        group.addresses().forEach(node -> nodes.put(node.host(), new Node(node.host(), group.name()))));
    }

    @Override
    public void limitTo(Set<String> local) {
        appearances.stopListening();
        nodes.values().stream()
                .filter(node -> !local.contains(node.name))
                .forEach(node -> node.state = "in another process");
    }

    @Override
    public void on(TraceEvent event) {
        Node node = nodes.get(event.node().host());
        TraceEvent resolved = isLive ? liveMessages.resolve(event) : event;
        if (event.timeNanos() > nanos) {
            if (isLive && event.kind() == TraceEvent.Kind.DELIVER) {
                end(resolved).ifPresent(arrivingLater::add);
            }
            return;
        }
        lastEventNanos = event.timeNanos();
        appearances.tickUntil(lastEventNanos).ifPresent(this::changeLooks);
        if (node != null) {
            update(node, resolved);
        }
        changeLooks(event);
    }

    /// Lets the looks follow the time that has passed since the last event. Call it after the run.
    void finish() {
        appearances.tickUntil(nanos).ifPresent(this::changeLooks);
    }

    private void changeLooks(TraceEvent event) {
        for (Map.Entry<Address, Appearance> change : appearances.changesOf(event)) {
            Node changed = nodes.get(change.getKey().host());
            if (changed != null) {
                changed.look = change.getValue();
            }
        }
    }

    private void update(Node node, TraceEvent event) {
        switch (event.kind()) {
            case START, RESUME -> node.state = "running";
            case PAUSE -> node.state = "paused";
            case CRASH -> {
                node.state = "down";
                node.look = PLAIN;
            }
            case SEND, DUPLICATE -> {
                Message message = new Message(event.timeNanos(), event.node(), event.peer(), event.subject());
                node.lastSent = message;
                if (nodes.containsKey(event.peer().host())) {
                    waiting.put(event.message(), message);
                }
            }
            case DELIVER -> {
                node.lastReceived = new Message(event.timeNanos(), event.peer(), event.node(), event.subject());
                arrive(event);
            }
            case DROP -> {
                if (event.reason().equals(DropReason.MALFORMED.toString())) {
                    arrive(event);
                } else {
                    end(event);
                }
            }
            case OBSERVATION ->
                node.lastReport =
                        EventText.isOfProgram(event.subject()) ? event.subject().toString() : "";
            default -> {}
        }
    }

    /// If only the end of a stream completes a message, the arrival has another id. It then ends the oldest message
    /// between the two nodes.
    private void arrive(TraceEvent event) {
        if (end(event).isEmpty() && !isLive && event.message() != lastArrival) {
            waiting.entries().stream()
                    .filter(each -> each.getValue().from().host().equals(sender(event))
                            && each.getValue()
                                    .to()
                                    .host()
                                    .equals(receiver(event).host()))
                    .findFirst()
                    .ifPresent(oldest -> waiting.remove(oldest.getKey(), oldest.getValue()));
        }
        lastArrival = event.message();
    }

    private static String sender(TraceEvent event) {
        return (event.kind() == TraceEvent.Kind.DELIVER ? event.peer() : event.node()).host();
    }

    private static Address receiver(TraceEvent event) {
        return event.kind() == TraceEvent.Kind.DELIVER ? event.node() : event.peer();
    }

    /// Removes the copy that arrives or is dropped.
    private Optional<Message> end(TraceEvent event) {
        List<Message> copies = waiting.get(event.message());
        return copies.isEmpty() ? Optional.empty() : Optional.of(copies.removeFirst());
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        on(drop);
    }

    @Override
    public boolean readsSizes() {
        return false;
    }

    /// The time of the last event that belongs to this state.
    public long lastEventNanos() {
        return lastEventNanos;
    }

    /// The messages between the nodes that were sent and have not arrived, the oldest first.
    List<Message> underWay() {
        return ImmutableList.sortedCopyOf(
                Comparator.comparingLong(Message::atNanos), isLive ? arrivingLater : waiting.values());
    }

    String nameOf(Address node) {
        return appearances.nameOf(node);
    }
}
