package dsim.check;

import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// See [Property#sameOrder]. Two sequences agree as long as each message that they come to share follows, in both, the
/// one that they shared before. So a delivery costs one comparison for each node that has delivered the message.
final class SameOrder extends SafetyCondition {

    /// The first, second or later delivery of a message.
    private record Message(String text, int repetition) {}

    private record Delivery(int position, Evidence evidence) {}

    /// The deliveries of one incarnation of a process, and the latest message that it shares with each other sequence.
    private static final class Sequence {
        final Map<Message, Delivery> deliveries = new HashMap<>();
        final Map<String, Integer> counts = new HashMap<>();
        final Map<Integer, Message> latestShared = new HashMap<>();
        final int number;

        Sequence(int number) {
            this.number = number;
        }

        Delivery of(Message message) {
            return Objects.requireNonNull(deliveries.get(message));
        }
    }

    private final Map<Evidence.Party, Sequence> current = new HashMap<>();
    private final Map<Message, List<Sequence>> byMessage = new HashMap<>();
    private int sequences;

    /// The same comparison, but including repeated deliveries; empty if this object is that comparison. A conflict
    /// there is no failure, because a repetition may be a harmless copy. But it may also be another message with the
    /// same text, so the check cannot pass.
    private final Optional<SameOrder> withRepetitions;

    SameOrder() {
        this(Optional.of(new SameOrder(Optional.empty())));
    }

    private SameOrder(Optional<SameOrder> withRepetitions) {
        super("delivered message");
        this.withRepetitions = withRepetitions;
    }

    @Override
    void onChange(TraceEvent event) {
        withRepetitions.ifPresent(all -> all.onChange(event));
        if (event.kind() == TraceEvent.Kind.START) {
            current.keySet().removeIf(process -> process.node().equals(event.node()));
        }
    }

    @Override
    void judge(Evidence now) {
        withRepetitions.ifPresent(all -> all.judge(now));
        if (now.event() instanceof Property.Delivered delivered) {
            count();
            Sequence own = current.computeIfAbsent(now.process(), _ -> new Sequence(sequences++));
            Message message = new Message(delivered.message(), own.counts.merge(delivered.message(), 1, Integer::sum));
            if (message.repetition > 1 && withRepetitions.isPresent()) {
                return;
            }
            own.deliveries.put(message, new Delivery(own.deliveries.size(), now));
            List<Sequence> others = byMessage.computeIfAbsent(message, _ -> new ArrayList<>());
            others.forEach(other -> compare(own, other, message));
            others.add(own);
        }
    }

    private void compare(Sequence own, Sequence other, Message message) {
        Message before = own.latestShared.put(other.number, message);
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
                            + " and then " + mine.action(),
                    other.of(before).evidence,
                    own.of(before).evidence);
        }
    }

    private boolean doRepetitionsDiffer() {
        return holds() && withRepetitions.filter(all -> !all.holds()).isPresent();
    }

    @Override
    boolean isConclusive() {
        return super.isConclusive() && !doRepetitionsDiffer();
    }

    @Override
    String lack() {
        return doRepetitionsDiffer()
                ? "some were delivered twice, and the repetitions came in different orders"
                : "no two nodes delivered the same two messages";
    }

    @Override
    public String advice() {
        return doRepetitionsDiffer()
                ? "Give each message its own value, and report only its first delivery"
                : "Send at least two messages to two nodes, and make sure that both report their deliveries";
    }
}
