package dsim.reports.print;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.primitives.ImmutableDoubleArray;
import dsim.document.Answer;
import dsim.document.ArrowDiagram;
import dsim.document.BoxDiagram;
import dsim.document.Chart;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Facts;
import dsim.document.GraphDiagram;
import dsim.document.Listing;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.RingDiagram;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.SpaceTime;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Timeline;
import dsim.document.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/// Prints a document as a JSON object. Numbers have full precision.
public final class JsonPrinter {

    private static final String INDENT = "  ";
    private static final int PIECE_LENGTH = 1 << 16;

    /// The limit up to which a double represents every integer.
    private static final double WHOLE_MAX = 1L << 53;

    private JsonPrinter() {}

    /// The document as JSON in several lines.
    public static String print(Document document) {
        return print(object(document));
    }

    /// Passes the JSON of a document on in pieces, so that a large table is never in memory as a whole.
    public static void print(Document document, Consumer<String> pieces) {
        StringBuilder json = new StringBuilder();
        print(object(document), "\n", INDENT, json, () -> {
            if (json.length() > PIECE_LENGTH) {
                pieces.accept(json.toString());
                json.setLength(0);
            }
        });
        pieces.accept(json.append('\n').toString());
    }

    /// The document as maps, lists, strings, numbers and booleans; an empty [Optional] represents null. Each section is
    /// a member with its key as name. A section never replaces the document's title, verdict or summary: a table with
    /// the key `verdict` becomes the member `verdictSection`.
    public static ImmutableMap<String, Object> object(Document document) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("title", document.title());
        if (document.status() != Status.NONE) {
            object.put("verdict", document.status().toString());
        }
        if (!document.summary().isEmpty()) {
            object.put("summary", document.summary());
        }
        Map<String, Object> ofSections = new LinkedHashMap<>();
        document.sections().forEach(section -> put(ofSections, section));
        ofSections.forEach((key, value) -> object.put(object.containsKey(key) ? key + "Section" : key, value));
        ImmutableList<String> answer = Answer.in(document.sections()).sentences();
        if (!answer.isEmpty()) {
            object.putIfAbsent("answer", answer);
        }
        document.data().ifPresent(data -> put(object, data));
        if (!document.next().isEmpty()) {
            object.put("next", document.next().stream().map(Object::toString).toList());
        }
        FurtherFields.addTo(object, document);
        return ImmutableMap.copyOf(object);
    }

    private static void put(Map<String, Object> object, Section section) {
        if (section instanceof Facts facts && facts.key().isEmpty()) {
            object.putAll(members(facts));
        } else if (!section.key().isEmpty()) {
            object.put(section.key(), json(section));
        }
    }

    private static Object json(Section section) {
        return switch (section) {
            case Facts facts -> members(facts);
            case Paragraphs paragraphs -> paragraphs.paragraphs();
            case Listing listing -> listing.lines();
            case Table table -> rows(table);
            case Chart chart -> chart(chart);
            case Timeline timeline -> timeline(timeline);
            case Answer _, SpaceTime _, RingDiagram _, GraphDiagram _, BoxDiagram _, ArrowDiagram _ ->
                throw new AssertionError("this kind of section has no key: " + section);
        };
    }

    private static Map<String, Object> chart(Chart chart) {
        return ImmutableMap.of(
                "x", chart.x().label(),
                "y", chart.y().label(),
                "series", chart.series().stream().map(JsonPrinter::series).toList(),
                "rules",
                        chart.rules().stream()
                                .map(rule -> ImmutableMap.of(
                                        rule.isVertical() ? "x" : "y", rule.at(), "label", rule.label()))
                                .toList());
    }

    private static Map<String, Object> timeline(Timeline timeline) {
        return ImmutableMap.of(
                "unit", timeline.axis().label(),
                "spans",
                        timeline.spans().stream()
                                .map(span -> ImmutableMap.of(
                                        "lane", span.lane(),
                                        "from", span.from(),
                                        "to", span.to(),
                                        "kind", span.kind()))
                                .toList(),
                "marks",
                        timeline.marks().stream()
                                .map(mark -> ImmutableMap.of("lane", mark.lane(), "at", mark.at(), "kind", mark.kind()))
                                .toList());
    }

    private static Map<String, Object> members(Facts facts) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (Facts.Fact fact : facts.facts()) {
            if (!fact.key().isEmpty()) {
                put(members, fact.key(), fact.value());
            }
        }
        return members;
    }

    private static void put(Map<String, Object> members, String key, Value value) {
        members.put(key, json(value));
        if (value instanceof Value.Whole whole) {
            whole.text().ifPresent(text -> members.put(key + "Text", text));
        }
    }

    private static List<Map<String, Object>> rows(Table table) {
        return Lists.transform(table.rows(), row -> row(table, row));
    }

    private static Map<String, Object> row(Table table, ImmutableList<Value> row) {
        Map<String, Object> members = new LinkedHashMap<>();
        for (int i = 0; i < row.size(); i++) {
            String key = table.columns().get(i).key();
            if (!key.isEmpty()) {
                put(members, key, row.get(i));
            }
        }
        return members;
    }

    /// A series, with the members that its shape needs.
    private static Map<String, Object> series(Series series) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("name", series.name());
        object.put("x", list(series.x()));
        if (series.shape() == Series.Shape.BARS) {
            object.put("to", list(series.to()));
        }
        if (series.shape() != Series.Shape.BAND) {
            object.put("y", list(series.y()));
        }
        if (series.shape() == Series.Shape.ESTIMATES
                || !series.low().equals(series.y())
                || !series.high().equals(series.y())) {
            object.put("low", list(series.low()));
            object.put("high", list(series.high()));
        }
        return object;
    }

    private static List<Object> list(ImmutableDoubleArray numbers) {
        return numbers.asList().stream().map(JsonPrinter::number).toList();
    }

    private static Object json(Value value) {
        return switch (value) {
            case Value.Text text -> text.text();
            case Value.Link link -> link.text();
            case Value.Whole whole -> whole.value();
            case Value.Quantity number -> number(number.value());
            case Value.Estimate estimate ->
                ImmutableMap.of(
                        "mean",
                        number(estimate.mean()),
                        "low",
                        number(estimate.low()),
                        "high",
                        number(estimate.high()));
            case Value.Time time -> time.nanos();
            case Value.Total total -> {
                Map<String, Object> parts = new LinkedHashMap<>();
                total.value().ifPresent(whole -> parts.put("value", json(whole)));
                parts.putAll(Maps.transformValues(total.parts(), JsonPrinter::json));
                yield parts;
            }
            case Value.Rows rows -> rows(rows.table());
            case Value.Check check -> check.isPassed();
            case Value.Fields _, Status _, Command _ -> value.toString();
        };
    }

    /// A number, without a decimal point if it is an integer; null for NaN and infinity.
    private static Object number(double number) {
        if (!Double.isFinite(number)) {
            return Optional.empty();
        }
        return number == StrictMath.rint(number) && StrictMath.abs(number) < WHOLE_MAX
                ? (Object) (long) number
                : (Object) number;
    }

    /// Maps, lists, strings, numbers and booleans as JSON in several lines, terminated by a line end.
    public static String print(Object value) {
        StringBuilder json = new StringBuilder();
        print(value, "\n", INDENT, json, () -> {});
        return json.append('\n').toString();
    }

    /// Prints a value as JSON, in one line without a line end.
    public static String line(Object value) {
        StringBuilder json = new StringBuilder();
        print(value, "", "", json, () -> {});
        return json.toString();
    }

    /// Appends a value. Lists without maps are printed on one line.
    private static void print(Object value, String lineEnd, String indent, StringBuilder json, Runnable afterItem) {
        if (value instanceof Map<?, ?> map) {
            String inner = lineEnd + indent;
            String separator = inner;
            json.append('{');
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                json.append(separator);
                quote(entry.getKey().toString(), json);
                json.append(": ");
                print(entry.getValue(), inner, indent, json, afterItem);
                separator = "," + inner;
            }
            json.append(map.isEmpty() ? "" : lineEnd).append('}');
        } else if (value instanceof List<?> list) {
            boolean isFlat = list.stream().allMatch(item -> item instanceof java.lang.Number);
            String inner = isFlat ? "" : lineEnd + indent;
            String separator = inner;
            json.append('[');
            for (Object item : list) {
                json.append(separator);
                print(item, inner, indent, json, afterItem);
                afterItem.run();
                separator = "," + inner;
            }
            json.append(list.isEmpty() || isFlat ? "" : lineEnd).append(']');
        } else if (value instanceof String text) {
            quote(text, json);
        } else if (value instanceof Optional<?> maybe) {
            maybe.ifPresentOrElse(
                    present -> print(present, lineEnd, indent, json, afterItem), () -> json.append("null"));
        } else if (value instanceof Double number) {
            json.append(Double.isFinite(number) ? Numbers.exact(number) : "null");
        } else {
            json.append(value);
        }
    }

    /// A quoted string that is valid in JSON and in YAML.
    public static String quoted(String text) {
        StringBuilder quoted = new StringBuilder();
        quote(text, quoted);
        return quoted.toString();
    }

    private static void quote(String text, StringBuilder quoted) {
        quoted.append('"');
        int c;
        for (int i = 0; i < text.length(); i += Character.charCount(c)) {
            int from = i;
            while (i < text.length() && isSimple(text.charAt(i))) {
                i++;
            }
            quoted.append(text, from, i);
            if (i == text.length()) {
                break;
            }
            c = text.codePointAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append((char) c);
            } else if (c == '\n') {
                quoted.append("\\n");
            } else if (isPlain(c)) {
                quoted.appendCodePoint(c);
            } else {
                quoted.append(String.format(Locale.ROOT, "\\u%04x", c));
            }
        }
        quoted.append('"');
    }

    private static boolean isSimple(char c) {
        return c >= ' ' && c <= '~' && c != '"' && c != '\\';
    }

    private static boolean isPlain(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> c > 0xffff;
            default -> true;
        };
    }
}
