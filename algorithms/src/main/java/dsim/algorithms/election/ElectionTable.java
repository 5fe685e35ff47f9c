package dsim.algorithms.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A table of the elections of a run, as {@link ElectionHistory} separates them.
 *
 * <p>The formula is printed for the first five elections that meet its conditions. The column "starters" counts the nodes that began an
 * election by themselves, and not in response to a message.
 */
final class ElectionTable implements ReportObserver {
    private static final int LISTED_MAX = 6;

    private final ElectionHistory history;
    private final ImmutableSet<String> kinds;
    private final ElectionVerbs verbs = new ElectionVerbs();
    private final ImmutableMap<Class<?>, String> others;
    private long acks;

    /** Whether users' programs take part. Their messages and their own elections are not in the history. */
    private boolean hasPrograms;

    /**
     * Observes a run from its beginning.
     *
     * @param counted the messages of an election, each with the word under which it is counted
     * @param others the messages that are not in the total, with their words
     */
    ElectionTable(ImmutableMap<Class<?>, String> counted, ImmutableMap<Class<?>, String> others) {
        this.others = others;
        this.history = new ElectionHistory(counted);
        this.kinds = ImmutableSet.copyOf(counted.values());
    }

    @Override
    public void on(TraceEvent event) {
        history.on(event);
        if (event.kind() == TraceEvent.Kind.SEND
                && ElectionCost.ACK.equals(others.get(event.subject().getClass()))) {
            acks++;
        }
        hasPrograms |= event.kind() == TraceEvent.Kind.SEND
                && event.subject() instanceof Payload message
                && verbs.kindOf(event, message).isPresent();
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList<ImmutableList<Value>> rows =
                history.elections().stream().map(this::row).collect(ImmutableList.toImmutableList());
        return ImmutableList.of(
                Answer.of(
                        history.disagreement()
                                .map(clause -> "At the end, " + clause + ".")
                                .orElse(""),
                        cost(),
                        costWithAcks(),
                        hasPrograms ? "" : causes()),
                new Table(
                        "elections",
                        rows.isEmpty() ? "" : hasPrograms ? "Elections and messages of dsim's members" : "Elections",
                        ImmutableList.of(
                                Column.numbers("begin", "begin", "s"),
                                Column.numbers("starters", "starters", ""),
                                Column.words("node", "first"),
                                Column.words("reason", "reason"),
                                Column.numbers("duration", "duration", "s"),
                                Column.words("leader", "leader"),
                                Column.words("messages", "messages")),
                        1,
                        rows));
    }

    private String cost() {
        List<Integer> costs = history.elections().stream()
                .map(election -> election.messages.size())
                .toList();
        if (costs.isEmpty()) {
            return "";
        }
        String sum =
                Numbers.counted(costs.stream().mapToLong(Integer::longValue).sum(), "message");
        if (hasPrograms) {
            return "For elections, dsim's members send " + sum + ".";
        } else if (costs.size() == 1) {
            ObservedElection only = history.elections().get(0);
            String byKind = kinds.stream()
                    .filter(only.messages::contains)
                    .map(kind -> Numbers.grouped(only.messages.count(kind)) + "\u00a0" + kind)
                    .collect(Collectors.joining(", "));
            return "One election costs " + sum + (byKind.isEmpty() ? "." : " (" + byKind + ").");
        }
        String each = costs.size() > LISTED_MAX
                ? "from " + Numbers.grouped(Collections.min(costs)) + " to " + Numbers.grouped(Collections.max(costs))
                        + " each"
                : costs.stream().map(Numbers::grouped).collect(Collectors.joining(" + "));
        return Numbers.grouped(costs.size()) + " elections cost " + sum + " (" + each + ").";
    }

    private String costWithAcks() {
        long counted = history.elections().stream()
                .mapToLong(election -> election.messages.size())
                .sum();
        return acks == 0 || counted == 0
                ? ""
                : "As in the textbooks, this leaves out " + Numbers.counted(acks, "acknowledgement")
                        + ". With them, the cost is " + Numbers.counted(counted + acks, "message") + ".";
    }

    /** Explains why there were many elections, or else why they were expensive. */
    private String causes() {
        ImmutableList<ObservedElection> all = history.elections();
        long falseAlarms =
                all.stream().filter(election -> election.isFalseAlarm).count();
        if (falseAlarms > 0) {
            return (all.size() == 1
                            ? "It is a false alarm"
                            : (falseAlarms == 1 ? "One" : falseAlarms) + " of the elections "
                                    + (falseAlarms == 1 ? "is a false alarm" : "are false alarms"))
                    + ": the leader is still running.";
        }
        return all.stream()
                .max(Comparator.comparingInt(election -> election.messages.size()))
                .filter(election -> election.starters() > 1)
                .map(election -> election.starters() + " nodes start "
                        + (all.size() == 1 ? "it" : "the most expensive one") + " independently.")
                .orElse("");
    }

    private ImmutableList<Value> row(ObservedElection election) {
        ImmutableMap<String, Value.Quantity> parts = Maps.toMap(
                Iterables.filter(kinds, election.messages::contains),
                kind -> new Value.Quantity(election.messages.count(kind), 0, ""));
        return ImmutableList.of(
                new Value.Time(election.atNanos),
                Value.of(election.starters.size()),
                Value.of(election.firstNode.host()),
                Value.of(election.reason),
                election.leader.isEmpty() ? Value.NONE : new Value.Time(election.agreedAtNanos - election.atNanos),
                election.leader.map(leader -> Value.of(leader)).orElse(Value.NONE),
                new Value.Total(Optional.of(new Value.Quantity(election.messages.size(), 0, "")), parts));
    }
}
