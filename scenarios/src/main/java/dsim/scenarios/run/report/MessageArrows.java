package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import dsim.document.ArrowDiagram.Arrow;
import dsim.document.ArrowDiagram.Arrow.Fate;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.Map;

/// Collects the messages of a short run as the arrows of a figure.
final class MessageArrows {

    /// A figure with more arrows cannot be read.
    private static final int ARROWS_MAX = 60;

    /// The number of dash patterns by which a figure tells the types apart.
    private static final int TYPES_MAX = 6;

    /// The arrows by the id of their message.
    private final Map<Long, Arrow> arrows = new LinkedHashMap<>();

    void on(TraceEvent event) {
        if (arrows.size() > ARROWS_MAX) {
            return;
        }
        switch (event.kind()) {
            case SEND -> note(event, event.node().host(), event.peer().host(), Fate.UNSEEN);
            case DROP -> note(event, event.node().host(), event.peer().host(), Fate.LOST);
            case DELIVER -> note(event, event.peer().host(), event.node().host(), Fate.ARRIVED);
            default -> {}
        }
    }

    /// Of duplicates, the first arrival counts. A message from another process begins when it arrives. A drop without a
    /// send, such as a refused request of the workload, is no message.
    private void note(TraceEvent event, String from, String to, Fate fate) {
        long now = event.timeNanos();
        Arrow known = arrows.get(event.message());
        if (known == null && fate != Fate.LOST) {
            arrows.put(event.message(), new Arrow(MessageTypes.nameOf(event.subject()), from, to, now, now, fate));
        } else if (known != null && known.fate() != Fate.ARRIVED) {
            arrows.put(
                    event.message(), new Arrow(known.type(), known.from(), known.to(), known.sentNanos(), now, fate));
        }
    }

    /// The arrows in the order of sending; none if they are too many, or of too many types.
    ImmutableList<Arrow> ifLegible() {
        long types = arrows.values().stream().map(Arrow::type).distinct().count();
        return arrows.size() <= ARROWS_MAX && types <= TYPES_MAX
                ? ImmutableList.copyOf(arrows.values())
                : ImmutableList.of();
    }
}
