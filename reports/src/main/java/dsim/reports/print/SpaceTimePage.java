package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.io.Resources;
import dsim.document.Column;
import dsim.document.SpaceTime;
import dsim.document.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;

/// Embeds a space-time diagram into an HTML page: its data, and the script that draws it.
///
/// The animation of a run that has not failed starts by itself, unless the system asks for reduced motion
/// (`prefers-reduced-motion`). It draws at most 1,000 nodes and 2,000 messages at once. Labels that do not fit are left
/// out. The animation shows the states of nodes only if the run has at most 2,000 nodes, and it follows only the first
/// 100,000 changes of state. Even a long run plays in at most three minutes.
///
/// For a failed run, the diagram opens on the trail. The player opens at the moment when the condition of the failed
/// check last became false. Both leave out messages to addresses that no node has, which programs still send after
/// shrinking has removed nodes.
///
/// If a run has more than a million messages, the diagram shows all messages around the first failed check, and only a
/// sample of the others. When more than 10,000 messages are visible, it shows their density for each node instead of
/// arrows.
public final class SpaceTimePage {

    private static final Pattern INDENT_OR_COMMENT = Pattern.compile("(?m)^ *(//|/?[*]).*\n|^ +| // .*");

    private static final Pattern NEEDLESS_BREAK = Pattern.compile("([;{\n])\n+");

    /// The parts of the script, which `spacetime.js` puts together.
    private static final ImmutableList<String> SCRIPTS = ImmutableList.of(
            "data",
            "events",
            "search",
            "compare",
            "view",
            "navigation",
            "address",
            "labels",
            "frame",
            "arrows",
            "svg",
            "canvas",
            "picture",
            "panels",
            "input");

    /// The parts of the player, which `player.js` puts together.
    private static final ImmutableList<String> PLAYER_SCRIPTS = ImmutableList.of(
            "pace",
            "looks",
            "moment",
            "rumours",
            "geometry",
            "labels",
            "boxes",
            "sketches",
            "steps",
            "folds",
            "stage",
            "panel",
            "controls");

    private SpaceTimePage() {}

    /// The data in the format of the script's function `readRun`: a line of JSON, then the columns of the events.
    public static byte[] data(SpaceTime diagram) {
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        String head = JsonPrinter.line(ImmutableMap.builder()
                .put("nodes", escaped(diagram.nodes()))
                .put("kinds", diagram.kinds())
                .put("names", escaped(diagram.names()))
                .put("texts", escaped(diagram.texts()))
                .put(
                        "spans",
                        diagram.spans().stream()
                                .map(span -> ImmutableMap.of(
                                        "node", PlainText.escaped(span.node()),
                                        "from", span.fromNanos(),
                                        "to", span.toNanos(),
                                        "label", PlainText.escaped(span.label())))
                                .toList())
                .put(
                        "marks",
                        diagram.marks().stream()
                                .map(mark -> ImmutableMap.of(
                                        "at", mark.atNanos(),
                                        "event", mark.event(),
                                        "isFailure", mark.isFailure(),
                                        "label", PlainText.escaped(mark.label()),
                                        "text", PlainText.escaped(mark.text())))
                                .toList())
                .put("end", diagram.endNanos())
                .put("scene", diagram.scene())
                .put(
                        "columns",
                        diagram.events().entrySet().stream()
                                .map(column ->
                                        ImmutableMap.of("name", column.getKey(), "size", column.getValue().length))
                                .toList())
                .buildOrThrow());
        data.writeBytes((head + "\n").getBytes(StandardCharsets.UTF_8));
        diagram.events().values().forEach(data::writeBytes);
        return data.toByteArray();
    }

    /// A table as the script of the player reads it: its title, its headings, and its rows as strings.
    public static ImmutableMap<String, Object> json(Table table) {
        Table shown = TextTablePrinter.shown(table);
        return ImmutableMap.of(
                "title",
                PlainText.escaped(shown.title()),
                "headings",
                escaped(Lists.transform(shown.columns(), Column::heading)),
                "rows",
                Lists.transform(shown.rows(), row -> Lists.transform(row, ValueText::shown)));
    }

    private static ImmutableList<String> escaped(List<String> texts) {
        return texts.stream().map(PlainText::escaped).collect(ImmutableList.toImmutableList());
    }

    /// The element with the compressed data. The script replaces it by the diagram.
    ///
    /// @param max the number of characters above which the data are left out
    static String element(SpaceTime diagram, int max) {
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
            out.write(data(diagram));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String data = BaseEncoding.base64().encode(compressed.toByteArray());
        return "<div class=\"spacetime\"><script type=\"text/plain\">"
                + (data.length() > max ? "" : data)
                + "</script><noscript>The diagram needs JavaScript.</noscript></div>\n";
    }

    static String style() {
        return resource("spacetime.css") + resource("player.css");
    }

    static String script() {
        return compact(SCRIPTS.stream()
                        .map(job -> resource("spacetime-" + job + ".js"))
                        .collect(Collectors.joining())
                + PLAYER_SCRIPTS.stream()
                        .map(job -> resource("player-" + job + ".js"))
                        .collect(Collectors.joining())
                + resource("figures.js")
                + resource("player.js")
                + resource("spacetime.js"));
    }

    /// The script of a page that has charts, but no space-time diagram.
    static String scriptOfFigures() {
        return compact(resource("figures.js"));
    }

    /// A script without indents, comments and needless line breaks. Its strings must not contain two slashes between
    /// spaces.
    public static String compact(String script) {
        return NEEDLESS_BREAK
                .matcher(INDENT_OR_COMMENT.matcher(script).replaceAll(""))
                .replaceAll("$1");
    }

    /// The source expression of the content security policy that allows only this script.
    static String sourceOf(String script) {
        byte[] hash =
                Hashing.sha256().hashString(script, StandardCharsets.UTF_8).asBytes();
        return "'sha256-" + BaseEncoding.base64().encode(hash) + "'";
    }

    private static String resource(String name) {
        try {
            return Resources.toString(Resources.getResource(SpaceTimePage.class, name), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
