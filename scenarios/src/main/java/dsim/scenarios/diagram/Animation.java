package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Range;
import com.google.common.xml.XmlEscapers;
import dsim.document.Numbers;
import dsim.reports.chart.Drawing;
import dsim.reports.print.PlainText;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunTimeline;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jgrapht.alg.drawing.model.Point2D;

/** Writes a stretch of a run as an SVG image that plays in a loop. It needs no script: each part says when it is visible. */
public final class Animation {

    private static final int MESSAGES_MAX = 3000;
    private static final int NAMED_MAX = 24;
    private static final int WIDTH = 640;
    private static final int HEIGHT = 400;
    private static final int COLOURS = 6;

    /** The last picture stays this long before the loop begins again. */
    private static final double REST_MILLIS = 2000;

    private final SpaceTimeRecorder recorded;
    private final RunResult result;
    private final Scene scene;
    private final long fromNanos;
    private final long toNanos;
    private final double loopMillis;
    private final double radius;
    private final List<Integer> types = new ArrayList<>();
    private final StringBuilder svg = new StringBuilder();

    private Animation(SpaceTimeRecorder recorded, RunResult result, Range<Long> stretch) {
        this.recorded = recorded;
        this.result = result;
        this.scene = new SpaceTimeSection(recorded, result).scene();
        this.toNanos = Math.min(stretch.upperEndpoint(), result.virtualNanos());
        this.fromNanos = Math.min(stretch.lowerEndpoint(), toNanos);
        this.loopMillis = millis(toNanos) + REST_MILLIS;
        this.radius = scene.nodes.size() <= NAMED_MAX ? 17 : 4;
    }

    /**
     * The image.
     *
     * @param recorded the events from the beginning of the run, since they decide which nodes are down in the stretch
     * @throws IllegalArgumentException if the stretch has too many messages
     */
    public static String of(SpaceTimeRecorder recorded, RunResult result, Range<Long> stretch) {
        return new Animation(recorded, result, stretch).image();
    }

    private String image() {
        svg.append("<svg xmlns='http://www.w3.org/2000/svg' class='drawing' role='img' viewBox='0 0 " + WIDTH + " "
                + HEIGHT + "' width='" + WIDTH + "' height='" + HEIGHT + "'>\n");
        svg.append(
                "<title>" + escaped(result.scenario().name()) + "</title>\n<style>\n" + Drawing.STYLE + "</style>\n");
        scene.layout.links().forEach(link -> svg.append(line(link.get(0), link.get(1), "class='grid'")));
        scene.cuts.forEach(this::cut);
        messages();
        nodes();
        captions();
        legend();
        return svg.append("</svg>\n").toString();
    }

    private void cut(Cut cut) {
        StringBuilder lines = new StringBuilder();
        for (int part = 1; part < cut.parts().size() && scene.nodes.size() <= NAMED_MAX; part++) {
            for (int from : scene.positions(cut.parts().get(part - 1))) {
                scene.positions(cut.parts().get(part))
                        .forEach(to -> lines.append(line(from, to, "class='lost' opacity='.4'")));
            }
        }
        during(cut.fromNanos(), cut.toNanos(), lines.toString());
    }

    private void messages() {
        List<RecordedEvent> ends = recorded.events.stream()
                .filter(event -> event.isMessage() && event.kind != Kind.SEND)
                .filter(event -> event.atNanos >= fromNanos && event.cause.atNanos <= toNanos)
                .toList();
        if (ends.size() > MESSAGES_MAX || recorded.oneIn > 1) {
            throw new IllegalArgumentException(
                    "an animation has at most " + Numbers.grouped(MESSAGES_MAX) + " messages");
        }
        ends.forEach(this::message);
    }

    /** A lost message ends half-way, with a cross. */
    private void message(RecordedEvent end) {
        RecordedEvent sent = end.cause;
        int from = scene.nodes.indexOf(recorded.places.get(sent.node));
        int to = scene.nodes.indexOf(recorded.places.get(sent.peer));
        if (from < 0 || to < 0) {
            return;
        }
        boolean isLost = end.kind == Kind.DROP;
        boolean isFaint = scene.heartbeats.contains(sent.name);
        double begin = millis(sent.atNanos);
        double arrival = Math.max(millis(end.atNanos), begin + Pace.FLIGHT_MILLIS / 2);
        Point2D start = place(from);
        double share = isLost ? 0.6 : 1;
        Point2D stop = Point2D.of(
                start.getX() + share * (place(to).getX() - start.getX()),
                start.getY() + share * (place(to).getY() - start.getY()));
        String opacity = isFaint ? " opacity='.3'" : "";
        visible(
                begin,
                arrival,
                "<circle r='" + (isFaint ? 3 : 6) + "' style='fill:" + colour(sent.name) + "'" + opacity
                        + "><animateMotion values='"
                        + String.join(";", text(start), text(start), text(stop), text(stop))
                        + "' calcMode='linear'" + timing(0, begin, arrival, loopMillis) + "/></circle>");
        if (isLost) {
            visible(arrival, arrival + Pace.FLIGHT_MILLIS, cross(stop, 5, opacity));
        }
    }

    private String colour(int type) {
        if (!types.contains(type)) {
            types.add(type);
        }
        return "var(--c" + types.indexOf(type) % COLOURS + ")";
    }

    private void nodes() {
        for (int node = 0; node < scene.nodes.size(); node++) {
            svg.append(disc(node, "fill:var(--paper);stroke:var(--ink)")).append('\n');
        }
        for (RunTimeline.Span role : RoleChange.spans(result.roles())) {
            for (int node : scene.positions(List.of(role.node()))) {
                during(
                        role.fromNanos(),
                        role.toNanos(),
                        disc(node, "fill:var(--c2);fill-opacity:.3;stroke:var(--c2);stroke-width:4")
                                + badge(node, role.state()));
            }
        }
        outages();
        for (int node = 0; node < scene.nodes.size() && scene.nodes.size() <= NAMED_MAX; node++) {
            svg.append(label(
                    place(node).getX(),
                    place(node).getY() + 4,
                    "text-anchor='middle' class='halo'",
                    scene.nodes.get(node)));
        }
    }

    private void outages() {
        Map<Integer, Long> untilNanos = new HashMap<>();
        for (RecordedEvent event : ImmutableList.copyOf(recorded.events).reverse()) {
            boolean isOutage = event.kind == Kind.CRASH || event.kind == Kind.PAUSE;
            int node = isOutage ? scene.nodes.indexOf(recorded.places.get(event.node)) : -1;
            if (node >= 0) {
                during(
                        event.atNanos,
                        untilNanos.getOrDefault(event.node, Long.MAX_VALUE),
                        disc(node, "fill:var(--grid);stroke:var(--faint)")
                                + (event.kind == Kind.CRASH ? cross(place(node), radius * 0.8, "") : "")
                                + badge(node, event.kind == Kind.CRASH ? "down" : "paused"));
            }
            if (isOutage || event.kind == Kind.START || event.kind == Kind.RESUME) {
                untilNanos.put(event.node, event.atNanos);
            }
        }
    }

    /** The latest event that matters, and the time at the latest change of pace. */
    private void captions() {
        NavigableMap<Long, String> times = new TreeMap<>();
        times.put(fromNanos, RunReport.time(fromNanos));
        scene.pace
                .times()
                .subSet(fromNanos, true, toNanos, true)
                .forEach(nanos -> times.put(nanos, RunReport.time(nanos)));
        sequence(times, 12, "class='faint'");
        sequence(scene.story, 90, "class='title'");
    }

    private void sequence(NavigableMap<Long, String> texts, double x, String attributes) {
        texts.forEach((nanos, words) -> {
            Long next = texts.higherKey(nanos);
            during(nanos, next == null ? Long.MAX_VALUE : next, label(x, 22, attributes, words));
        });
    }

    private void legend() {
        for (int i = 0; i < Math.min(types.size(), COLOURS); i++) {
            int type = types.get(i);
            int y = HEIGHT - 14 - 18 * i;
            svg.append("<circle cx='16' cy='" + y + "' r='5' style='fill:" + colour(type) + "'"
                    + (scene.heartbeats.contains(type) ? " opacity='.3'/>" : "/>"));
            svg.append(label(26, y + 4, "class='faint'", recorded.names.get(type)));
        }
    }

    // ---- time

    private double millis(long nanos) {
        return scene.pace.millisAt(Math.max(fromNanos, Math.min(toNanos, nanos))) - scene.pace.millisAt(fromNanos);
    }

    private void during(long from, long to, String elements) {
        if (to > fromNanos && from <= toNanos) {
            visible(millis(from), to >= toNanos ? loopMillis : millis(to), elements);
        }
    }

    private void visible(double fromMillis, double toMillis, String elements) {
        svg.append("<g opacity='0'>" + elements + "<animate attributeName='opacity' values='0;1;0' calcMode='discrete'"
                + timing(0, fromMillis, toMillis) + "/></g>\n");
    }

    private String timing(double... millis) {
        List<String> shares = new ArrayList<>();
        for (double each : millis) {
            shares.add(Numbers.fixed(Math.min(1, each / loopMillis), 5));
        }
        return " keyTimes='" + String.join(";", shares) + "' dur='" + Math.round(loopMillis)
                + "ms' repeatCount='indefinite'";
    }

    // ---- shapes

    private Point2D place(int node) {
        Point2D unit = scene.layout.place(node);
        return Point2D.of(150 + unit.getX() * (WIDTH - 250), 72 + unit.getY() * (HEIGHT - 104));
    }

    private String disc(int node, String style) {
        return "<circle transform='translate(" + text(place(node)) + ")' r='" + radius + "' style='" + style + "'/>";
    }

    private String badge(int node, String word) {
        return scene.nodes.size() > NAMED_MAX
                ? ""
                : label(place(node).getX(), place(node).getY() - radius - 6, "text-anchor='middle' class='halo'", word);
    }

    private String line(int from, int to, String attributes) {
        return "<path d='M" + text(place(from)) + "L" + text(place(to)) + "' " + attributes + "/>";
    }

    private static String cross(Point2D at, double half, String attributes) {
        String corner = text(Point2D.of(at.getX() - half, at.getY() - half));
        long side = Math.round(2 * half);
        return "<path class='dead' d='M" + corner + "l" + side + " " + side + "m0 -" + side + "l-" + side + " " + side
                + "'" + attributes + "/>";
    }

    private static String label(double x, double y, String attributes, String words) {
        return "<text x='" + Math.round(x) + "' y='" + Math.round(y) + "' " + attributes + ">" + escaped(words)
                + "</text>";
    }

    private static String text(Point2D at) {
        return Math.round(at.getX()) + "," + Math.round(at.getY());
    }

    private static String escaped(String words) {
        return XmlEscapers.xmlContentEscaper().escape(PlainText.escaped(words));
    }
}
