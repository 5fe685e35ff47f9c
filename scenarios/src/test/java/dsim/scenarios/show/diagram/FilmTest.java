package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Range;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.algorithms.gossip.protocol.GossipCopy;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the sketches and the pace of runs that differ from the labs' own scenarios.
class FilmTest {

    private static final long SECOND = 1_000_000_000;

    private static final String TEXT = """
            stop: {at: 10s}
            nodes:
              server: {run: uppercase-server}
              first: {run: uppercase-client, params: {text: "%s"}, start: {at: 1s}}
              second: {run: uppercase-client, start: {at: 3s}}
            faults: [{at: 2s, crash: server}]
            """;

    private record Shown(long atNanos, List<List<?>> rows) {}

    private final SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated();
    private final List<TraceEvent> events = new ArrayList<>();

    private RunResult run(String yaml) {
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("film.yaml", yaml)
                .orThrow();
        return ScenarioRun.of(scenario, recorder.narrating(scenario), event -> events.add(event.copy()));
    }

    private List<Shown> sketches(String wordOfTitle) {
        List<Shown> sketches = new ArrayList<>();
        for (List<Object> step : recorder.appearances.steps.json()) {
            if (step.getLast() instanceof Map<?, ?> sketch
                    && sketch.get("table") instanceof Map<?, ?> table
                    && String.valueOf(table.get("title")).contains(wordOfTitle)
                    && table.get("rows") instanceof List<?> rows) {
                sketches.add(new Shown(
                        (Long) step.getFirst(),
                        rows.stream().<List<?>>map(row -> (List<?>) row).toList()));
            }
        }
        return sketches;
    }

    /// On a slow network, a peer's own message waits while the messages of other peers come and go.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            gossip-lab | 2s        | dialect: degrees, answer-within: 10s, gossip-after: 15s
            gossip-lab | 5ms..50ms | dialect: handout
            gossip     | 5ms..50ms | seeds: seed
            """)
    @Tag("proof")
    void theSketchedMessageIsThePeersOwn(String protocol, String latency, String params) {
        run("""
                seed: 7
                stop: {at: 90s}
                network: {latency: %2$s}
                nodes:
                  seed: {run: %1$s-seed, count: 3}
                  peer: {run: %1$s-peer, count: 10, start: {at: 1s, every: 3s}, params: {%3$s}}
                """.formatted(protocol, latency, params));

        assertEquals(1, sketches("way").size());
        Shown way = sketches("way").getFirst();
        Object origin = way.rows().getFirst().getFirst();
        Map<Object, List<TraceEvent>> copies = new LinkedHashMap<>();
        for (TraceEvent event : events) {
            if (event.subject() instanceof GossipCopy copy && event.timeNanos() <= way.atNanos()) {
                copies.computeIfAbsent(copy.original(), _ -> new ArrayList<>()).add(event);
            }
        }
        List<TraceEvent> arrivals = copies.values().stream()
                .filter(message -> message.getFirst().node().host().equals(origin))
                .limit(1)
                .flatMap(List::stream)
                .filter(event -> event.kind() == Kind.DELIVER)
                .toList();
        Map<Object, Object> firstSenders = new HashMap<>(Map.of(origin, "–"));
        arrivals.forEach(arrival ->
                firstSenders.putIfAbsent(arrival.node().host(), arrival.peer().host()));
        Map<Object, Object> shownSenders = new HashMap<>();
        way.rows().forEach(row -> shownSenders.put(row.get(0), row.get(1)));
        assertEquals(firstSenders, shownSenders);
        int duplicates = way.rows().stream()
                .mapToInt(row -> Integer.parseInt((String) row.get(2)))
                .sum();
        assertEquals(arrivals.size() - (firstSenders.size() - 1), duplicates);
    }

    /// The messages of sixty nodes fill the steps before the last election ends.
    @Test
    void aSketchBeyondTheLastStepIsStillAHighlight() {
        run("{stop: {at: 20s}, nodes: {p: {run: bully, count: 60}}, faults: [{at: 10s, crash: p60}]}");

        long lastWin = events.stream()
                .filter(event -> event.subject() instanceof BecameLeader)
                .mapToLong(TraceEvent::timeNanos)
                .max()
                .orElseThrow();
        assertTrue(sketches("members").stream().allMatch(sketch -> sketch.atNanos() < lastWin));
        assertTrue(recorder.appearances.timesOfSketches.contains(lastWin));
    }

    @Test
    void anEmptyAnswerDoesNotTakeTheSketchOfATimeout() {
        run(TEXT.formatted(""));

        assertEquals(
                List.of(1L, 8L),
                sketches("request").stream()
                        .map(sketch -> sketch.atNanos() / SECOND)
                        .toList());
    }

    @Test
    void aTextIsCutBetweenItsCharacters() {
        run(TEXT.formatted("😀".repeat(30)));

        String news = recorder.appearances.news.toString();
        assertTrue(news.contains("😀…"), news);
        assertTrue(StandardCharsets.UTF_8.newEncoder().canEncode(news), news);
    }

    @Test
    void aLongStormIsExplainedOnlyAtFirst() {
        List<String> crashes = LongStream.rangeClosed(1, 10)
                .mapToObj(i -> "{at: " + 10 * i + "s, for: 6s, crash: p4}")
                .toList();
        run("{stop: {at: 110s}, nodes: {p: {run: bully, count: 4}}, faults: " + crashes + "}");

        List<Long> explainedCrashes = sketches("members").stream()
                .map(sketch -> sketch.atNanos() / (10 * SECOND))
                .filter(crash -> crash > 0)
                .distinct()
                .toList();
        assertEquals(List.of(1L, 2L, 3L, 4L, 5L), explainedCrashes);
    }

    @Test
    void unbrokenTrafficIsSlowOnlyNearAHighlight() {
        List<Pace.Flight> flights = LongStream.range(0, 1000)
                .mapToObj(i -> new Pace.Flight(i * SECOND, (i + 1) * SECOND))
                .toList();

        Pace pace = new Pace(flights, List.of(), List.of(500 * SECOND), 1000 * SECOND);

        assertEquals(2 * Pace.FLIGHT_MILLIS, pace.millisAt(501 * SECOND) - pace.millisAt(499 * SECOND), 1);
        assertTrue(pace.millisAt(1000 * SECOND) < 20_000);
    }

    /// An image has no sketches to hurry to. In this stretch, twenty messages travel one after the other.
    @Test
    void anExportedAnimationDoesNotHurry() {
        RunResult result = run("""
                stop: {at: 1500ms}
                network: {latency: 10ms}
                nodes: {p: {run: ring, count: 60, params: {initial-leader: none, elect-on-start: false, probe-every: never}}}
                workload: [{at: 1ms, do: elect, node: p5}]
                """);

        String image = Animation.of(recorder, result, Range.closed(SECOND / 10, 3 * SECOND / 10));

        assertFalse(sketches("members").isEmpty());
        Matcher loop = Pattern.compile("dur=.(\\d+)ms").matcher(image);
        assertTrue(loop.find());
        assertTrue(Integer.parseInt(loop.group(1)) >= 20 * Pace.FLIGHT_MILLIS, loop.group());
    }
}
