package dsim.scenarios.show.diagram;

import static dsim.scenarios.show.diagram.LoopingSvg.cross;
import static dsim.scenarios.show.diagram.LoopingSvg.escaped;
import static dsim.scenarios.show.diagram.LoopingSvg.label;
import static dsim.scenarios.show.diagram.LoopingSvg.text;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import dsim.document.Numbers;
import dsim.reports.chart.Drawing;
import dsim.scenarios.run.NodeSpan;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.text.RunText;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jgrapht.alg.drawing.model.Point2D;

/// Writes a stretch of a run as an SVG image that plays in a loop. It needs no script: each part says when it is
/// visible.
public final class Animation {

    private static final int MESSAGES_MAX = 3000;
    private static final int NAMED_MAX = 24;
    private static final int WIDTH = 760;
    private static final int HEIGHT = 440;
    private static final int COLOURS = 6;

    private final SpaceTimeRecorder recorded;
    private final RunResult result;
    private final Scene scene;
    private final Pace pace;
    private final LoopingSvg svg;
    private final double radius;
    private final List<Integer> types = new ArrayList<>();

    private Animation(SpaceTimeRecorder recorded, RunResult result, Range<Long> stretch) {
        this.recorded = recorded;
        this.result = result;
        this.scene = new SpaceTimeSection(recorded, result).scene();
        this.pace = scene.pace(ImmutableSet.of()); // an image shows no sketches
        long toNanos = Math.min(stretch.upperEndpoint(), result.virtualNanos());
        this.svg = new LoopingSvg(pace, Math.min(stretch.lowerEndpoint(), toNanos), toNanos);
        this.radius = radius(scene.nodes.size());
    }

    private static int radius(int nodes) {
        if (nodes <= NAMED_MAX) {
            return 17;
        }
        return nodes <= 3 * NAMED_MAX ? 9 : 4;
    }

    /// The image.
    ///
    /// @param recorded the events from the beginning of the run, since they decide which nodes are down in the stretch
    /// @throws IllegalArgumentException if the stretch has too many messages
    public static String of(SpaceTimeRecorder recorded, RunResult result, Range<Long> stretch) {
        return new Animation(recorded, result, stretch).image();
    }

    private String image() {
        AnimatedStyles looks = new AnimatedStyles(scene, svg, this::toImage, radius);
        if (scene.layout.hasRing()) {
            Point2D centre = toImage(scene.layout.middle());
            double ring = centre.getY() - toImage(Point2D.of(0, 0)).getY();
            svg.always(LoopingSvg.disc(centre, ring, "fill:none;stroke:var(--grid);stroke-width:3"));
        }
        scene.lines.forEach(
                link -> svg.during(link.fromNanos(), link.toNanos(), line(link.from(), link.to(), "class='grid'")));
        scene.cuts.forEach(this::cut);
        looks.arrows();
        messages();
        for (int node = 0; node < scene.nodes.size(); node++) {
            svg.always(disc(node, "fill:var(--paper);stroke:var(--ink)") + "\n");
        }
        looks.fills();
        nodes();
        looks.labels(scene.nodes.size() <= NAMED_MAX);
        looks.rows(HEIGHT);
        captions();
        legend();
        int height = HEIGHT + looks.rowsHeight();
        return "<svg xmlns='http://www.w3.org/2000/svg' class='drawing' role='img' viewBox='0 0 " + WIDTH + " " + height
                + "' width='" + WIDTH + "' height='" + height + "'>\n<title>"
                + escaped(result.scenario().name())
                + "</title>\n<style>\n" + Drawing.STYLE + "</style>\n" + svg + "</svg>\n";
    }

    private void cut(Cut cut) {
        StringBuilder lines = new StringBuilder();
        for (int part = 1; part < cut.parts().size() && scene.nodes.size() <= NAMED_MAX; part++) {
            for (int from : scene.positions(cut.parts().get(part - 1))) {
                scene.positions(cut.parts().get(part))
                        .forEach(to -> lines.append(line(from, to, "class='lost' style='opacity:.4'")));
            }
        }
        svg.during(cut.fromNanos(), cut.toNanos(), lines.toString());
    }

    private void messages() {
        List<RecordedEvent> ends = recorded.events.stream()
                .filter(event -> event.isMessage() && event.kind != Kind.SEND)
                .filter(event -> event.atNanos >= svg.fromNanos && event.cause.atNanos <= svg.toNanos)
                .toList();
        if (ends.size() > MESSAGES_MAX || recorded.oneIn > 1) {
            throw new IllegalArgumentException(
                    "an animation has at most " + Numbers.grouped(MESSAGES_MAX) + " messages");
        }
        ends.forEach(this::message);
    }

    /// A lost message ends half-way, with a cross.
    private void message(RecordedEvent end) {
        RecordedEvent sent = end.cause;
        int from = scene.position(sent.node);
        int to = scene.position(sent.peer);
        if (from < 0 || to < 0) {
            return;
        }
        boolean isLost = recorded.isLoss(end);
        boolean isFaint = scene.heartbeats.contains(sent.name);
        double begin = svg.millis(sent.atNanos);
        double arrival = Math.max(svg.millis(end.atNanos), begin + Pace.FLIGHT_MILLIS / 2);
        Point2D start = place(from);
        double share = isLost ? 0.6 : 1;
        Point2D stop = Point2D.of(
                start.getX() + share * (place(to).getX() - start.getX()),
                start.getY() + share * (place(to).getY() - start.getY()));
        String opacity = isFaint ? " opacity='.3'" : "";
        svg.visible(
                begin,
                arrival,
                "<circle r='" + (isFaint ? 3 : 6) + "' style='fill:" + colour(sent.name) + "'" + opacity
                        + "><animateMotion values='"
                        + String.join(";", text(start), text(start), text(stop), text(stop))
                        + "' calcMode='linear'" + svg.timing(0, begin, arrival, svg.loopMillis) + "/></circle>");
        if (isLost) {
            svg.visible(arrival, arrival + Pace.FLIGHT_MILLIS, cross(stop, 5, opacity));
        }
    }

    private String colour(int type) {
        if (!types.contains(type)) {
            types.add(type);
        }
        return "var(--c" + types.indexOf(type) % COLOURS + ")";
    }

    private void nodes() {
        for (NodeSpan role : RoleChange.spans(result.roles())) {
            for (int node : scene.positions(List.of(role.node()))) {
                svg.during(
                        role.fromNanos(),
                        role.toNanos(),
                        disc(node, "fill:var(--c2);fill-opacity:.3;stroke:var(--c2);stroke-width:4")
                                + badge(node, role.state()));
            }
        }
        outages();
        for (int node = 0; node < scene.nodes.size() && scene.nodes.size() <= NAMED_MAX; node++) {
            svg.always(label(
                    place(node).getX(),
                    place(node).getY() + 4,
                    "text-anchor='middle' class='halo'",
                    scene.nodes.get(node)));
        }
    }

    private void outages() {
        Map<Integer, Long> untilNanos = new HashMap<>();
        for (RecordedEvent event : ImmutableList.copyOf(recorded.events).reversed()) {
            boolean isOutage = event.kind == Kind.CRASH || event.kind == Kind.PAUSE;
            int node = isOutage ? scene.position(event.node) : -1;
            if (node >= 0) {
                svg.during(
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

    /// The latest event that matters, and the time at the latest change of pace.
    private void captions() {
        NavigableMap<Long, String> times = new TreeMap<>();
        times.put(svg.fromNanos, RunText.time(svg.fromNanos));
        pace.times()
                .subSet(svg.fromNanos, true, svg.toNanos, true)
                .forEach(nanos -> times.put(nanos, RunText.time(nanos)));
        sequence(times, 12, "class='faint'");
        sequence(scene.captions.all, 90, "class='title'");
    }

    private void sequence(NavigableMap<Long, String> texts, double x, String attributes) {
        texts.forEach((nanos, words) -> {
            Long next = texts.higherKey(nanos);
            svg.during(nanos, next == null ? Long.MAX_VALUE : next, label(x, 22, attributes, words));
        });
    }

    private void legend() {
        for (int i = 0; i < Math.min(types.size(), COLOURS); i++) {
            int type = types.get(i);
            int y = HEIGHT - 14 - 18 * i;
            svg.always("<circle cx='16' cy='" + y + "' r='5' style='fill:" + colour(type) + "'"
                    + (scene.heartbeats.contains(type) ? " opacity='.3'/>" : "/>"));
            svg.always(label(26, y + 4, "class='faint'", recorded.names.get(type)));
        }
    }

    private Point2D place(int node) {
        return toImage(scene.layout.place(node));
    }

    /// A ring stays round, and other layouts are stretched a little.
    private Point2D toImage(Point2D place) {
        double room = (WIDTH - 210) / scene.layout.width();
        double high = Math.min(HEIGHT - 120, scene.layout.hasRing() ? room : 1.4 * room);
        double wide = scene.layout.hasRing() ? high : Math.min(room, 1.4 * high);
        return Point2D.of(
                WIDTH / 2.0 + 45 + (place.getX() - scene.layout.width() / 2) * wide,
                HEIGHT / 2.0 + 16 + (place.getY() - 0.5) * high);
    }

    private String disc(int node, String style) {
        return LoopingSvg.disc(place(node), radius, style);
    }

    private String badge(int node, String word) {
        return scene.nodes.size() > NAMED_MAX
                ? ""
                : label(place(node).getX(), place(node).getY() - radius - 6, "text-anchor='middle' class='halo'", word);
    }

    private String line(int from, int to, String attributes) {
        return LoopingSvg.line(place(from), place(to), attributes);
    }
}
