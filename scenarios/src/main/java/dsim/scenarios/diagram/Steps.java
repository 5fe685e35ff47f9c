package dsim.scenarios.diagram;

import dsim.actor.Address;
import dsim.reports.print.PlainText;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The steps through which a reader clicks: the sentences of the narration, and the stages that lead up to them. */
final class Steps {

    /** After these steps, the player goes on from chapter to chapter. */
    static final int MOST = 2000;

    /** A step with the event that it describes, if the diagram has that event. */
    private record Step(long atNanos, Address node, String text, Optional<RecordedEvent> event) {}

    private final List<Step> all = new ArrayList<>();
    private int current;

    /** Adds a step. Changes of the picture belong to this step until time passes or another node acts. */
    void add(TraceEvent event, String text, Optional<RecordedEvent> recorded) {
        current = all.size();
        if (all.size() < MOST) {
            all.add(new Step(event.timeNanos(), event.node(), text, recorded));
        }
    }

    /** The position of the first step that shows the effects of an event. Call it in the order of the events. */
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

    /** The time, the event and the text of each step. The page already has the sentences about observations. */
    List<List<Object>> json() {
        return all.stream()
                .map(step -> {
                    Optional<RecordedEvent> event = step.event().filter(each -> each.index >= 0);
                    return List.<Object>of(
                            step.atNanos(),
                            event.map(each -> each.index).orElse(-1),
                            event.filter(each -> !each.sentence.isEmpty()).isPresent()
                                    ? ""
                                    : PlainText.escaped(step.text()));
                })
                .toList();
    }
}
