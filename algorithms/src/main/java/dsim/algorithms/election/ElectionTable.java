package dsim.algorithms.election;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dsim.check.ReportObserver;
import dsim.document.Column;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** A table of the elections of a run, as {@link ElectionHistory} separates them. */
final class ElectionTable implements ReportObserver {
    private final ElectionHistory history;
    private final ImmutableSet<String> kinds;

    /**
     * Observes a run from its beginning.
     *
     * @param counted the messages of an election, each with the word under which it is counted
     */
    ElectionTable(ImmutableMap<Class<?>, String> counted) {
        this.history = new ElectionHistory(counted);
        this.kinds = ImmutableSet.copyOf(counted.values());
    }

    @Override
    public void on(TraceEvent event) {
        history.on(event);
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList<ImmutableList<Value>> rows =
                history.elections().stream().map(this::row).collect(ImmutableList.toImmutableList());
        return ImmutableList.of(new Table(
                "elections",
                rows.isEmpty() ? "" : "Elections",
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
