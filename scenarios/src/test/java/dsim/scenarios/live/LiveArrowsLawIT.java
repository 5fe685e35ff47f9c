package dsim.scenarios.live;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The law of live messages: in a live run and in its recording, each sent message has one arrow, and the page, the
/// export and `--until` agree. The oracle is the metric `messages.by-type`, which counts the sends without matching
/// them.
@Tag("proof")
class LiveArrowsLawIT {

    /// The types that may arrive although no node has sent them. Dropped bytes have the type `Bytes`.
    private static final Map<String, Set<String>> UNSENT_TYPES =
            Map.of("bitcoin", Set.of("Receiving"), "gcd", Set.of("Reply"));

    private static final Pattern EVENT = Pattern.compile("send (\\S+)->(\\S+) (\\w+)(#\\d+)?");
    private static final int INSTANTS = 4;

    /// A message of the export. Only a message that a node has sent has a number.
    private record Arrow(
            String from, String to, String type, boolean isNumbered, long sentNanos, List<Long> arrivalNanos) {}

    @TempDir
    private Path directory = Path.of("");

    static Stream<String> labs() {
        return Labs.ALL.stream().map(Lab::name);
    }

    /// The law holds wherever a run is stopped, so a busy machine only makes the run shorter.
    @ParameterizedTest
    @SampleOf(method = @MethodSource("labs"))
    void holdsForEveryLab(String lab) throws IOException {
        run("live run " + lab + " --as-planned --for 8s --record run.rec --html live.html");

        assertLaw(UNSENT_TYPES.getOrDefault(lab, Set.of()));
    }

    @Test
    void holdsWithLossesDuplicatesAndARestart() throws IOException {
        Files.writeString(directory.resolve("lab.yaml"), """
            stop: {at: 10min}
            network: {latency: 20ms, loss: 10%, duplicate: 10%}
            nodes: {p: {run: bully, count: 3, params: {probe-every: 100ms, answer-within: 400ms, initial-leader: highest}}}
            faults: [{at: 500ms, for: 2s, crash: p3}]
            """);
        try (Running live = Shell.in(directory)
                .start("live run lab.yaml --as-planned --with-network --record run.rec --html live.html".split(" "))) {
            live.records(directory.resolve("run.rec"), "(?s)\"RESTART\".*sends ProbeAnswer")
                    .stop();
        }

        List<Arrow> arrows = assertLaw(Set.of());

        // p3 is down from 0.5 s on, for at least 2 s.
        assertEquals(
                List.of(),
                arrows.stream()
                        .filter(arrow -> arrow.to().equals("p3") && arrow.sentNanos() < 1_500_000_000L)
                        .filter(arrow -> arrow.arrivalNanos().stream().anyMatch(at -> at > 2_500_000_000L))
                        .toList());
    }

    /// The client waits for each reply before it calls again, so no message is on its way when a reply arrives.
    @Test
    void drawsNoArrowAcrossTheEndOfARound() throws IOException {
        Files.writeString(directory.resolve("lab.yaml"), """
            stop: {at: 10min}
            nodes:
              server: {run: time-server, params: {dialect: text}}
              phone: {run: cristian, params: {dialect: text, every: 50ms, answer-within: 10min}}
            """);
        try (Running live = Shell.in(directory)
                .start("live run lab.yaml --as-planned --record run.rec --html live.html".split(" "))) {
            live.records(directory.resolve("run.rec"), "sends TimeRequest\\[attempt=20]")
                    .stop();
        }

        List<Arrow> arrows = assertLaw(Set.of());

        List<Long> roundEnds = arrows.stream()
                .filter(arrow -> arrow.to().equals("phone"))
                .flatMap(reply -> reply.arrivalNanos().stream())
                .toList();
        assertTrue(roundEnds.size() >= 19, roundEnds.toString());
        for (Arrow arrow : arrows) {
            for (long arrival : arrow.arrivalNanos()) {
                assertFalse(
                        roundEnds.stream().anyMatch(end -> arrow.sentNanos() < end && end < arrival), arrow.toString());
            }
        }
    }

    private List<Arrow> assertLaw(Set<String> unsentTypes) throws IOException {
        run("replay run.rec --html replay.html");
        run("export run.rec --format perfetto --out trace.json").assertSays(ExitCode.OK);
        List<Arrow> arrows = exportedArrows();
        Multiset<String> sent = HashMultiset.create();
        json("live.json").requiredAt("/metrics/messages.by-type").properties().stream()
                .filter(part -> !part.getKey().equals("value"))
                .forEach(type -> sent.add(type.getKey(), type.getValue().asInt()));

        assertFalse(sent.isEmpty());
        assertEquals(sent, types(arrows.stream().filter(Arrow::isNumbered)));
        for (Arrow arrow : arrows) {
            boolean isBetweenNodes = arrow.isNumbered() && !(arrow.from() + arrow.to()).contains(":");
            assertTrue(
                    isBetweenNodes
                            || unsentTypes.contains(arrow.type())
                            || arrow.type().equals("Bytes"),
                    arrow.toString());
        }
        assertEquals(types(arrows.stream()), typesOnPage("live.html"));
        assertEquals(types(arrows.stream()), typesOnPage("replay.html"));
        assertUntilAgrees(arrows.stream()
                .filter(arrow -> arrow.isNumbered() && !arrow.arrivalNanos().isEmpty())
                .toList());
        return arrows;
    }

    /// Stops the replay while a few of the messages are on their way.
    private void assertUntilAgrees(List<Arrow> arrived) {
        for (int i = 0; i < INSTANTS && !arrived.isEmpty(); i++) {
            Arrow chosen = arrived.get(i * arrived.size() / INSTANTS);
            // The export moves simultaneous events apart by nanoseconds, and steps are microseconds apart.
            // An odd time is no whole millisecond, which would include later events.
            long nanos = (chosen.arrivalNanos().getFirst() - 1000) | 1;
            Multiset<String> expected = HashMultiset.create();
            arrived.stream()
                    .filter(arrow -> arrow.sentNanos() <= nanos)
                    .forEach(arrow -> expected.add(
                            arrow.from() + ">" + arrow.to() + " " + arrow.type(), (int) arrow.arrivalNanos().stream()
                                    .filter(at -> at > nanos)
                                    .count()));

            Multiset<String> listed = HashMultiset.create();
            new ObjectMapper()
                    .readTree(
                            run("replay run.rec --json --until " + nanos + "ns").out())
                    .path("underWay")
                    .forEach(row -> listed.add(row.get("from").asString() + ">"
                            + row.get("to").asString() + " " + row.get("type").asString()));

            assertEquals(expected, listed, "at " + nanos + " ns");
        }
    }

    private static Multiset<String> types(Stream<Arrow> arrows) {
        return HashMultiset.create(arrows.map(Arrow::type).toList());
    }

    private List<Arrow> exportedArrows() throws IOException {
        Map<Long, Arrow> arrows = new LinkedHashMap<>();
        String name = "";
        for (JsonNode event : json("trace.json").get("traceEvents")) {
            String phase = event.get("ph").asString();
            long nanos = Math.round(event.path("ts").asDouble(0) * 1000);
            if (phase.equals("s")) { // the start of an arrow follows the slice of its event
                Matcher words = EVENT.matcher(name);
                assertTrue(words.lookingAt(), name);
                arrows.put(
                        event.get("id").asLong(),
                        new Arrow(
                                words.group(1),
                                words.group(2),
                                words.group(3),
                                words.group(4) != null,
                                nanos,
                                new ArrayList<>()));
            } else if (phase.equals("f")) {
                arrows.get(event.get("id").asLong()).arrivalNanos().add(nanos);
            }
            name = event.get("name").asString();
        }
        return List.copyOf(arrows.values());
    }

    /// The data of a page are a line of JSON, and then columns of numbers with seven bits in each byte.
    private Multiset<String> typesOnPage(String page) throws IOException {
        Matcher data = Pattern.compile("text/plain\">([^<]+)").matcher(Files.readString(directory.resolve(page)));
        assertTrue(data.find());
        byte[] bytes;
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(data.group(1))))) {
            bytes = in.readAllBytes();
        }
        int position = new String(bytes, ISO_8859_1).indexOf('\n') + 1;
        JsonNode head = new ObjectMapper().readTree(bytes, 0, position);
        Map<String, List<Integer>> columns = new HashMap<>();
        for (JsonNode column : head.get("columns")) {
            int end = position + column.get("size").asInt();
            columns.put(column.get("name").asString(), numbers(bytes, position, end));
            position = end;
        }
        List<String> named = columns.get("kind").stream()
                .map(kind -> head.get("kinds").get(kind).asString())
                .filter(kind -> kind.equals("send") || kind.equals("drop"))
                .toList();
        Multiset<String> types = HashMultiset.create();
        for (int i = 0; i < named.size(); i++) {
            if (named.get(i).equals("send")) {
                types.add(head.get("names").get(columns.get("name").get(i)).asString());
            }
        }
        return types;
    }

    private static List<Integer> numbers(byte[] bytes, int from, int to) {
        List<Integer> numbers = new ArrayList<>();
        int number = 0;
        int shift = 0;
        for (int i = from; i < to; i++) {
            number |= (bytes[i] & 127) << shift;
            shift += 7;
            if (bytes[i] >= 0) {
                numbers.add(number);
                number = 0;
                shift = 0;
            }
        }
        return numbers;
    }

    private JsonNode json(String file) throws IOException {
        return new ObjectMapper().readTree(Files.readString(directory.resolve(file)));
    }

    private Shell.Said run(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }
}
