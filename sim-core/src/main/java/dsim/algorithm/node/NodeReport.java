package dsim.algorithm.node;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Table;
import dsim.trace.TraceEvent;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;

/// Reports the end of a run: who leads, what was decided, and the fields of the nodes.
record NodeReport(NodeClass type, RunningNodes running, Leaders leaders, Decisions decisions)
        implements ReportObserver {

    private static final int ROWS_MAX = 350;
    private static final int ROWS_IN_ANSWER_MAX = 8;

    private record Row(NodeActor<?> actor, ImmutableMap<String, String> fields) {}

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of();
    }

    @Override
    public void on(TraceEvent event) {}

    @Override
    public ImmutableList<Section> sections() {
        if (!running.haveFinished()) {
            return ImmutableList.of();
        }
        Answer answer = Emphasis.CONCLUSION.of(leader(), decisions.result());
        if (type.shownFields().isEmpty() || running.count() == 0) {
            return ImmutableList.of(answer);
        }
        Table all = table("fields", ROWS_MAX);
        return ImmutableList.of(
                all, answer.showing(running.count() <= ROWS_IN_ANSWER_MAX ? all : table("", ROWS_IN_ANSWER_MAX)));
    }

    private String leader() {
        List<Address> holders = leaders.holders();
        if (holders.size() != 1) {
            return "";
        }
        return running.actorAt(holders.getFirst())
                .map(actor -> actor.address().name() + " leads, with the id "
                        + actor.node().id() + ".")
                .orElse("");
    }

    private Table table(String key, int rowsMax) {
        List<Row> rows = new ArrayList<>();
        for (NodeActor<?> actor : running.actors().subList(0, Math.min(rowsMax, running.count()))) {
            NodeStep step = actor.latest;
            rows.add(new Row(actor, step == null ? ImmutableMap.of() : step.fields()));
        }
        String title = rows.size() == running.count()
                ? "Fields at the end"
                : "Fields at the end (" + rows.size() + " of " + Numbers.counted(running.count(), "running node") + ")";
        // No field can have the keys with parentheses.
        Table.Columns<Row> table = Table.of(key, title, rows)
                .words("self()", "node", row -> row.actor().address().name())
                .words("id()", "id()", row -> String.valueOf(row.actor().node().id()));
        type.shownFields().stream()
                .map(Field::getName)
                .distinct()
                .forEach(name -> table.words(name, name, row -> row.fields().getOrDefault(name, "")));
        return table.build();
    }
}
