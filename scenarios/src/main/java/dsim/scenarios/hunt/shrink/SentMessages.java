package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableList;
import dsim.fault.Fault;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.trace.MessageIdentity;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/// The messages of a run with their identities and outcomes.
public final class SentMessages implements TraceSink {

    /// A message that a link has dropped, either by chance or because the link was cut.
    public record Lost(MessageIdentity message, long sentAtNanos, boolean isCut) {

        /// The fault that loses only this message.
        public FaultReport.Line asFault() {
            Fault lose = new Fault.LoseMessage(message);
            FaultSchedule.Entry entry =
                    new FaultSchedule.Entry(Duration.ZERO, Optional.empty(), lose, true, lose.kind() + " " + message);
            return new FaultReport.Line(
                    entry, OptionalLong.of(sentAtNanos), OptionalLong.of(sentAtNanos), 1, "lost 1 message");
        }
    }

    /// A message that has arrived.
    record Delivered(MessageIdentity message, long sentAtNanos, long latencyNanos) {}

    private record Sent(MessageIdentity message, long atNanos) {}

    private final MessageIdentity.Counter counter = new MessageIdentity.Counter();
    private final Map<Long, Sent> sent = new LinkedHashMap<>();
    private final List<Lost> lost = new ArrayList<>();
    private final List<Delivered> delivered = new ArrayList<>();

    @Override
    public void on(TraceEvent event) {
        Sent message = sent.get(event.message());
        switch (event.kind()) {
            case SEND -> {
                MessageIdentity identity = counter.next(event.node(), event.peer(), event.subject());
                sent.put(event.message(), new Sent(identity, event.timeNanos()));
            }
            case DROP -> {
                boolean isCut = event.reason().equals("cut");
                if (message != null && (isCut || event.reason().equals("loss"))) {
                    lost.add(new Lost(message.message(), message.atNanos(), isCut));
                }
            }
            case DELIVER -> {
                if (message != null) {
                    delivered.add(
                            new Delivered(message.message(), message.atNanos(), event.timeNanos() - message.atNanos()));
                }
            }
            default -> {}
        }
    }

    /// The messages that links have dropped, oldest first.
    public ImmutableList<Lost> lost() {
        return ImmutableList.copyOf(lost);
    }

    /// The delivered messages, oldest first.
    ImmutableList<Delivered> delivered() {
        return ImmutableList.copyOf(delivered);
    }
}
