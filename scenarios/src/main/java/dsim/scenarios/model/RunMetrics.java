package dsim.scenarios.model;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Aggregate;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.MetricDefinition.Unit;
import dsim.check.ClientRequest;
import dsim.check.Measurement;
import dsim.check.MessageCounts;
import java.util.function.ToLongFunction;

/// The metrics of every run, independent of the algorithm.
public final class RunMetrics {

    private static final Aggregate<MessageCounts> COUNTS = new Aggregate<>(MessageCounts::new);

    /// The metrics that every run has. They read shared aggregates, which receive the events.
    public static final ImmutableList<MetricDefinition> ALL = ImmutableList.of(
            count("messages.sent", "messages sent, including those to nodes that are down", MessageCounts::sent),
            count("messages.delivered", "copies delivered", MessageCounts::delivered),
            count(
                    "messages.dropped",
                    "copies dropped on their way, at the receiver, or with their connection",
                    MessageCounts::dropped),
            count("messages.duplicated", "duplicate copies", MessageCounts::duplicated),
            count(
                    "messages.in-flight",
                    "copies on their way at the end; live, also those to other programs",
                    MessageCounts::inFlight),
            count(
                    "messages.surplus",
                    "arrivals beyond the copies sent: from other programs, or parts of one write",
                    MessageCounts::surplus),
            COUNTS.metric(
                    "messages.bytes",
                    Unit.BYTES,
                    "total size of all messages sent, with their frames",
                    counts -> Measurement.of(1, (double) counts.bytes())),
            COUNTS.metric("messages.by-type", Unit.COUNT, "messages sent, by type", MessageCounts::sentByType),
            COUNTS.metric("dropped.by-reason", Unit.COUNT, "copies dropped, by reason", MessageCounts::droppedByReason),
            requests(ClientRequest.Outcome.DONE, "client requests that were carried out"),
            requests(ClientRequest.Outcome.REFUSED, "client requests that were turned down, or whose node was down"),
            requests(ClientRequest.Outcome.UNANSWERED, "client requests that may or may not have taken effect"),
            count("timers.fired", "timers fired", MessageCounts::timersFired),
            count("tcp.retransmissions", "segments that simulated TCP has repeated", MessageCounts::retransmitted));

    private RunMetrics() {}

    private static MetricDefinition count(String name, String doc, ToLongFunction<MessageCounts> count) {
        return COUNTS.metric(name, Unit.COUNT, doc, counts -> Measurement.of(1, (double) count.applyAsLong(counts)));
    }

    /// The name of the metric that counts the requests with an outcome.
    public static String nameOf(ClientRequest.Outcome outcome) {
        return "requests." + outcome;
    }

    private static MetricDefinition requests(ClientRequest.Outcome outcome, String doc) {
        return Aggregate.REQUESTS.metric(nameOf(outcome), Unit.COUNT, doc, requests -> requests.count(outcome));
    }
}
