package dsim.check;

import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * See {@link Property#sameOrder}. Two sequences agree as long as each message that they come to share follows, in both, the one
 * that they shared before. So a delivery costs one comparison for each node that has delivered the message.
 */
final class SameOrder extends SafetyCondition {

    private record Delivery(int position, Evidence evidence) {}

    /** The first deliveries of one incarnation of a process, and the latest message that it shares with each other sequence. */
    private static final class Sequence {
        final Map<String, Delivery> deliveries = new HashMap<>();
        final Map<Integer, String> latestShared = new HashMap<>();
        final int number;

        Sequence(int number) {
            this.number = number;
        }

        Delivery of(String message) {
            return Objects.requireNonNull(deliveries.get(message));
        }
    }

    private final Map<Evidence.Party, Sequence> current = new HashMap<>();
    private final Map<String, List<Sequence>> byMessage = new HashMap<>();
    private int sequences;

    SameOrder() {
        super("delivered message");
    }

    @Override
    void onChange(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.START) {
            current.keySet().removeIf(process -> process.node().equals(event.node()));
        }
    }

    @Override
    void judge(Evidence now) {
        if (now.event() instanceof Property.Delivered delivered) {
            count();
            Sequence own = current.computeIfAbsent(now.process(), any -> new Sequence(sequences++));
            Delivery delivery = new Delivery(own.deliveries.size(), now);
            if (own.deliveries.putIfAbsent(delivered.message(), delivery) == null) {
                List<Sequence> others = byMessage.computeIfAbsent(delivered.message(), any -> new ArrayList<>());
                others.forEach(other -> compare(own, other, delivered.message()));
                others.add(own);
            }
        }
    }

    private void compare(Sequence own, Sequence other, String message) {
        String before = own.latestShared.put(other.number, message);
        other.latestShared.put(own.number, message);
        Evidence mine = own.of(message).evidence;
        Evidence theirs = other.of(message).evidence;
        if (before == null || mine.process().equals(theirs.process())) {
            return;
        }
        compared();
        if (other.of(before).position > other.of(message).position) {
            contradict(
                    theirs,
                    mine,
                    theirs + " and then " + other.of(before).evidence.action() + ", but " + own.of(before).evidence
                            + " and then " + mine.action());
        }
    }

    @Override
    String lack() {
        return "no two nodes delivered the same two messages";
    }

    @Override
    public String advice() {
        return "Send at least two messages to two nodes, and make sure that both report their deliveries";
    }
}
