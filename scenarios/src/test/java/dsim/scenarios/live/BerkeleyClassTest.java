package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Collections2;
import dsim.algorithms.clocks.protocol.ClockObservation.Suspicion;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SeededTest;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Berkeley's slaves name a master with the wrong sign. However they join, no slave suspects a correct master, and the
/// master suspects no slave.
class BerkeleyClassTest {

    /// The nodes that suspect another node within three minutes.
    private static Set<String> accusers(String masterParams, String slaves) {
        Set<String> accusers = new TreeSet<>();
        Scenario scenario = Scenario.parse(
                "{stop: {at: 3min}, network: {latency: 1ms..30ms}, nodes: {master: {run: berkeley-master, params: {%s}}, %s}}"
                        .formatted(masterParams, slaves));
        ScenarioRun.evaluate(scenario, event -> {
            if (event.subject() instanceof Suspicion) {
                accusers.add(event.node().host());
            }
        });
        return accusers;
    }

    private static String slaves(List<Integer> offsetsInSeconds, IntUnaryOperator startInMillis) {
        return IntStream.range(0, offsetsInSeconds.size())
                .mapToObj(i -> "s%d: {run: berkeley-slave, clock: {offset: %ds}, start: {at: %dms}}"
                        .formatted(i, offsetsInSeconds.get(i), startInMillis.applyAsInt(i)))
                .collect(Collectors.joining(", "));
    }

    @Test
    void suspectNobodyIfTheLabsClocksJoinOneAfterTheOther() {
        assertEquals(Set.of(), accusers("", slaves(List.of(5, 60, -40, 25), i -> i * 5_000)));
    }

    @ParameterizedTest
    @ValueSource(ints = {5_000, 17_000})
    @Tag("proof")
    void suspectNobodyInAnyOrderOfTheLabsClocks(int millisApart) {
        for (List<Integer> offsets : Collections2.permutations(List.of(25, -40, 60, 5))) {
            assertEquals(Set.of(), accusers("", slaves(offsets, i -> i * millisApart)), offsets.toString());
        }
    }

    /// In such a class, the average often changes its direction in four rounds in a row.
    @SeededTest(seeds = 25)
    @Tag("proof")
    void suspectNobodyIfThirtySlavesJoinWithinAMinute(Seed seed) {
        Random random = new Random(seed.toString().hashCode());
        List<Integer> offsets = random.ints(30, -600, 600).boxed().toList();

        assertEquals(Set.of(), accusers("", slaves(offsets, _ -> random.nextInt(60_000))));
    }

    /// Newcomer i moves the average of i + 2 clocks by 100 s, up and down in turn. Only the quiet rounds between them
    /// tell this from a wrong sign.
    @Test
    void suspectNobodyIfEqualReversalsAreRoundsApart() {
        List<Integer> offsets = List.of(200, -200, 400, -400, 600, -600, 800, -800);

        assertEquals(Set.of(), accusers("", slaves(offsets, i -> i * 15_000)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        every: 5s    | count: 1, params: {every: 5s}    |                        | s1
        every: 1s    | count: 1, params: {every: 5s}    |                        | s1
        every: 5s    | count: 1, params: {every: 1s}    |                        | s1
        every: 5s    | count: 1, params: {every: 7s}    |                        | s1
        every: 5s    | count: 3, start: {every: 13s}    |                        | s1 s2 s3
        dialect: ask | count: 2, params: {dialect: ask} |                        | s1 s2
        every: 5s    | count: 1                         | params: {adjust: none} | master other s1
        """)
    void nameAMasterWithTheWrongSign(String master, String slaves, String otherSlave, String expected) {
        String nodes = "s: {run: berkeley-slave, clock: {offset: 25s..60s}, " + slaves + "}"
                + (otherSlave == null ? "" : ", other: {run: berkeley-slave, " + otherSlave + "}");

        assertEquals(expected, String.join(" ", accusers("average: sign-reversed, " + master, nodes)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"report", "ask"})
    void areNamedByTheMasterIfTheyIgnoreTheirCorrections(String dialect) {
        String slave =
                "s: {run: berkeley-slave, clock: {offset: 1min}, params: {adjust: none, dialect: " + dialect + "}}";

        assertEquals(Set.of("master"), accusers("dialect: " + dialect, slave));
    }

    @ParameterizedTest
    @ValueSource(strings = {"count: 1", "count: 4, start: {every: 13s}"})
    void suspectNobodyIfTheSlavesSlew(String slaves) {
        String group = "s: {run: berkeley-slave, clock: {offset: -1min..1min}, params: {adjust: slew}, " + slaves + "}";

        assertEquals(Set.of(), accusers("", group));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1s", "7s", "12s"})
    @Tag("proof")
    void suspectNobodyIfTheSlavesReportAtAnotherPace(String every) {
        String slaves = "s: {run: berkeley-slave, count: 8, clock: {offset: -10min..10min}, start: {every: 6s},"
                + " params: {every: " + every + "}}";

        assertEquals(Set.of(), accusers("", slaves));
    }
}
