package dsim.testkit;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.network.DropReason;
import dsim.testkit.HostContract.Word.Letter;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Compares what the actors of an [ActorScript] report with each other, and with the events of their host.
public final class ScriptLaws {

    /// An actor's view of a connection: from its first message until it closes, crashes or is told of the end.
    private static final class Session {
        private int sent;
        private int written;
        private int arrived;
        private boolean isOver;
    }

    private static final class Journey {
        private final String to;
        private final Session sender;
        private final int position;
        private @Nullable Session receiver;
        private int sends;
        private int drops;

        /// Whether it has met a closed connection or a crashed node. Only the network can bring that news to the
        /// sender.
        private boolean wasTooLate;

        Journey(String to, Session sender) {
            this.to = to;
            this.sender = sender;
            this.position = ++sender.sent;
        }
    }

    private final boolean isStream;
    private final boolean tracesAtSockets;
    private final Table<String, Address, Session> sessions = HashBasedTable.create();
    private final Map<Letter, Journey> journeys = new LinkedHashMap<>();
    private final Set<String> stopped = new TreeSet<>();
    private final Set<String> broken = new TreeSet<>();
    private boolean hasAnonymousDrop;

    public ScriptLaws(ActorScript script, boolean tracesAtSockets) {
        this.tracesAtSockets = tracesAtSockets;
        this.isStream = script.isStream();
    }

    void on(String node, TraceEvent event) {
        switch (event.kind()) {
            case START, RESUME -> stopped.remove(node);
            case PAUSE -> stopped.add(node);
            case CRASH -> {
                stopped.add(node);
                List.copyOf(sessions.row(node).keySet()).forEach(peer -> end(node, peer));
            }
            case SEND -> {
                Journey journey = Objects.requireNonNull(journeys.get((Letter) event.subject()));
                journey.sends++;
                journey.sender.written++;
            }
            case DROP -> onDrop(event);
            case OBSERVATION, DISCONNECT -> onHandler(node, event);
            default -> {}
        }
    }

    /// Notes a drop, or a message that is lost with its connection.
    public void onDrop(TraceEvent drop) {
        if (drop.subject() instanceof Letter letter) {
            Journey journey = Objects.requireNonNull(journeys.get(letter));
            journey.drops++;
            journey.wasTooLate = drop.reason().equals(DropReason.CLOSED.toString())
                    || drop.reason().equals(DropReason.DOWN.toString());
        } else {
            hasAnonymousDrop |= !drop.isRefusedAction();
        }
    }

    private void onHandler(String node, TraceEvent event) {
        require(!stopped.contains(node), "a paused or crashed actor runs");
        if (event.subject() instanceof ActorScript.Sent sent) {
            journeys.put(sent.letter(), new Journey(sent.node(), session(node, sent.to())));
        } else if (event.subject() instanceof ActorScript.Got got) {
            onArrival(node, got);
        } else if (event.subject() instanceof ActorScript.Left left) {
            end(node, left.peer());
        } else {
            require(isStream && event.subject() != DisconnectReason.MALFORMED, "a disconnect has no cause");
            end(node, event.peer());
        }
    }

    private void onArrival(String node, ActorScript.Got got) {
        Journey journey = journeys.get(got.letter());
        if (journey == null) {
            broken.add("a message arrives that was not sent");
            return;
        }
        journey.sender.arrived++;
        require(journey.to.equals(node), "a message reaches the wrong node");
        require(journey.receiver == null, "a message arrives twice");
        require(!isStream || journey.position == journey.sender.arrived, "a stream has a gap or a wrong order");
        journey.receiver = session(node, got.from());
    }

    private Session session(String node, Address peer) {
        return sessions.row(node).computeIfAbsent(peer, _ -> new Session());
    }

    private void end(String node, Address peer) {
        Session session = sessions.remove(node, peer);
        if (session != null) {
            session.isOver = true;
        }
    }

    private void require(boolean holds, String otherwise) {
        if (!holds) {
            broken.add(otherwise);
        }
    }

    /// Simulated sockets trace writes, so a connection that ends before it is open has no messages.
    private List<Journey> traced() {
        return journeys.values().stream()
                .filter(each -> !(tracesAtSockets
                        && isStream
                        && each.sender.isOver
                        && each.sender.written == 0
                        && each.sender.arrived == 0))
                .toList();
    }

    /// The broken laws among those of every host.
    public Set<String> broken() {
        traced().forEach(each -> require(each.sends == 1, "a message has not exactly one send event"));
        return broken;
    }

    /// Also applies the laws of a simulator, which knows what has become of each message.
    public Set<String> brokenInSimulator(boolean losesPackets) {
        require(!hasAnonymousDrop, "a drop does not name its message");
        for (Journey each : traced()) {
            int fates = each.drops + (each.receiver == null ? 0 : 1);
            require(fates > 0, "a message vanishes");
            require(fates < 2, "a message has two fates");
            require(
                    !isStream || each.drops == 0 || (each.wasTooLate && losesPackets) || each.sender.isOver,
                    "a sender is not told of a loss");
        }
        return broken();
    }

    /// The letters that have arrived, each with whether its receiver has seen the end of its connection.
    public Map<String, Boolean> arrivals() {
        Map<String, Boolean> arrivals = new TreeMap<>();
        journeys.forEach((letter, journey) -> {
            if (journey.receiver != null) {
                arrivals.put(letter.line() + "." + letter.hop(), isStream && journey.receiver.isOver);
            }
        });
        return arrivals;
    }
}
