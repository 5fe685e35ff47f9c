package dsim.scenarios.show.diagram;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.Sketch;
import dsim.reports.print.PlainText;
import dsim.reports.print.SpaceTimePage;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The steps through which a reader clicks: the sentences of the narration, and the stages that lead up to them.
final class DiagramSteps {

    /// After these steps, the player goes on from chapter to chapter.
    static final int MOST = 2000;

    /// A step with the event that it describes, if the diagram has that event.
    private record Step(
            long atNanos, Address node, String text, Optional<RecordedEvent> event, Optional<Sketch> sketch) {}

    private final List<Step> all = new ArrayList<>();
    private int current;

    /// Adds a step. Changes of the picture belong to this step until time passes or another node acts.
    void add(TraceEvent event, String text, Optional<RecordedEvent> recorded, Optional<Sketch> sketch) {
        current = all.size();
        if (all.size() < MOST) {
            all.add(new Step(event.timeNanos(), event.node(), text, recorded, sketch));
        }
    }

    /// The position of the first step that shows the effects of an event. Call it in the order of the events.
    int showing(TraceEvent event) {
        if (current < all.size()
                && (all.get(current).atNanos() != event.timeNanos()
                        || !all.get(current).node().equals(event.node()))) {
            current++;
        }
        return current;
    }

    boolean isFull() {
        return all.size() == MOST;
    }

    List<List<Object>> json() {
        return all.stream().map(DiagramSteps::json).toList();
    }

    /// The time, the event, the text and any sketch of a step. The page already has the sentences about observations.
    private static List<Object> json(Step step) {
        Optional<RecordedEvent> event = step.event().filter(each -> each.index >= 0);
        List<Object> json = new ArrayList<>();
        json.add(step.atNanos());
        json.add(event.map(each -> each.index).orElse(-1));
        json.add(
                event.filter(each -> each.sentence.equals(step.text())).isPresent()
                        ? ""
                        : PlainText.escaped(step.text()));
        step.sketch().map(DiagramSteps::json).ifPresent(json::add);
        return json;
    }

    private static ImmutableMap<String, Object> json(Sketch sketch) {
        if (sketch instanceof Sketch.Rows rows) {
            return ImmutableMap.of("table", SpaceTimePage.json(rows.table()), "marked", rows.marked());
        }
        Sketch.RoundTrip trip = (Sketch.RoundTrip) sketch;
        return ImmutableMap.of(
                "client", PlainText.escaped(trip.client()),
                "server", PlainText.escaped(trip.server()),
                "answeredAt", trip.answeredAt(),
                "answer", trip.answer(),
                "spans",
                        Lists.transform(
                                trip.spans(),
                                span -> ImmutableMap.of("from", span.from(), "to", span.to(), "label", span.label())));
    }
}
