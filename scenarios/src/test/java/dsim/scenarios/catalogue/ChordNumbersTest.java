package dsim.scenarios.catalogue;

import static dsim.scenarios.catalogue.PrintedRun.numbersIn;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The numbers of the Chord lab, worked out by hand for a ring of 6 bits.
///
/// ```
/// member   starts of its fingers   fingers
/// n1  8     9 10 12 16 24 40       21 21 21 21 32 42
/// n3 21    22 23 25 29 37 53       32 32 32 32 42 56
/// n5 32    33 34 36 40 48  0       42 42 42 42 56  8
/// n2 42    43 44 46 50 58 10       56 56 56 56  8 21
/// n4 56    57 58 60  0  8 24        8  8  8  8  8 32
/// ```
class ChordNumbersTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenario() throws IOException {
        Files.writeString(directory.resolve("ring.yaml"), """
                stop: {at: 100s}
                network: {latency: 5ms..20ms}
                nodes:
                  n:
                    run: chord
                    count: 5
                    start: {every: 10s}
                    params: {transport: stream, bits: 6, ids: [8, 42, 21, 56, 32], successors: 1, replicas: 2}
                workload:
                  - {at: 39s, do: put, node: n1, key: "30", value: red}
                  - {at: 55s, do: put, node: n3, key: "56", value: green}
                  - {at: 56s, do: get, node: n2, key: "30"}
                  - {at: 57s, do: get, node: n4, key: "56"}
                  - {at: 58s, do: lookup, node: n1, key: "43"}
                  - {at: 59s, do: remove, node: n2, key: "56"}
                expect: [{finally: values-kept}, {finally: keys-at-their-owner}, {finally: successors-right}, {linearizable: map}]
                """);
    }

    /// The key 30 moves to n5, which joins at 40 s. The lookups ask 1, 1, 1, 0, 1 and 0 members, and five of them then
    /// ask the owner.
    @Test
    void eachHopFollowsTheClosestFinger() {
        PrintedRun run = PrintedRun.of(directory, 0, "run ring.yaml");

        assertEquals(
                List.of(
                        "put | 30 | stored | n2 (42) | n1 (8) → n3 (21) → n2 (42)",
                        "put | 56 | stored | n4 (56) | n3 (21) → n2 (42) → n4 (56)",
                        "get | 30 | red | n5 (32) | n2 (42) → n3 (21) → n5 (32)",
                        "get | 56 | green | n4 (56) | n4 (56)",
                        "lookup | 43 | found | n4 (56) | n1 (8) → n2 (42) → n4 (56)",
                        "remove | 56 | removed | n4 (56) | n2 (42) → n4 (56)"),
                run.rows("/chordRequests", "request", "id", "result", "owner", "path"));
        assertEquals(
                List.of("1 to 4 | 9 | 21", "5 | 24 | 32", "6 | 40 | 42"),
                run.rows("/fingers", "finger", "start", "id"));
        assertEquals(
                List.of(
                        "8 | n4 | n3 | n3 n5 n2",
                        "21 | n1 | n5 | n5 n2 n4",
                        "32 | n3 | n2 | n2 n4 n1",
                        "42 | n5 | n4 | n4 n1 n3",
                        "56 | n2 | n1 | n1 n5"),
                run.rows("/ring", "id", "predecessor", "successors", "fingers"));
        assertEquals(4 / 6.0, run.metric("chord.path-length"), 1e-6);
        assertEquals(9 / 6.0, run.number("/metrics/chord.path-length/with-owner"), 1e-6);
        assertEquals(1, run.number("/metrics/chord.path-length/p50"));
        assertEquals(0, run.number("/metrics/chord.path-length/p1"));
        assertEquals(1 / 5.0, run.metric("chord.keys"), 1e-6);
        assertEquals(1, run.number("/metrics/chord.keys/most"));
        assertEquals(6, run.metric("requests.done"));
        assertEquals(0, run.metric("chord.failures") + run.metric("chord.timeouts") + run.metric("messages.dropped"));
        Map<String, Integer> sent = run.messages();
        assertEquals(3, sent.get("Store"), "two puts and one move");
        assertEquals(1, sent.get("Fetch"), "n4 reads its own key without a message");
        assertEquals(sent.get("Store") + sent.get("Copy") + sent.get("DeleteKey"), sent.get("Done"));
        Shell.in(directory).run("run", "ring.yaml", "--details").assertSays(0, "9, 10, 12, 16", "0.667 hops");
    }

    /// n5 takes over the starts 22 to 32. After a crash of n3, further fingers point at n5.
    @ParameterizedTest
    @ValueSource(
            strings = {"[]", "[{at: 70s, crash: n3}]", "[{at: 70s, crash: n5}]", "[{at: 70s, for: 9s, crash: n1}]"})
    void aLaterFailureDoesNotChangeWhatAJoinHasDone(String faults) {
        String sentence =
                PrintedRun.of(directory, 0, "run ring.yaml", "faults=" + faults).sentence("join");

        assertEquals("32 5 8 1 4 21 6 56", numbersIn(sentence), sentence);
    }

    /// The key 30 is on n5 and n2.
    @ParameterizedTest
    @CsvSource({"n2, 1", "n4, 0"})
    void aValueLivesAsLongAsOneCopy(String second, int exitCode) {
        PrintedRun run = PrintedRun.of(
                directory,
                exitCode,
                "run ring.yaml",
                "nodes.n.params.successors=3",
                "faults=[{at: 80s, crash: [n5, " + second + "]}]");

        assertEquals(exitCode == 0, run.json().at("/checks/0/holds").asBoolean());
    }

    /// With three copies, the key 30 is on n5, n2 and n4.
    @Tag("proof")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 62s, for: 1s, crash: n5}",
                "{at: 62s, for: 10ms, crash: n5}",
                "{at: 62s, for: 1s, crash: [n5, n2]}",
                "{at: 62s, for: 1s, crash: n2}, {at: 62s, crash: n5}",
                "{at: 62s, for: 100ms, crash: n4}, {at: 80s, crash: [n5, n2]}"
            })
    void aRestartedMemberGetsItsKeysAndCopiesBack(String faults) {
        Shell.in(directory)
                .run(
                        "sweep",
                        "ring.yaml",
                        "--seeds=1..15",
                        "--set=nodes.n.params.successors=3",
                        "--set=nodes.n.params.replicas=3",
                        "--set=faults=[" + faults + "]")
                .assertSays(0);
    }

    /// The lab plans to ask n1 at 12 s, and later n2, n9 and n6. All newcomers try to join through n1 first.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "faults=[{at: 40s, crash: n6}]",
                "faults=[{at: 10s, crash: n1}]",
                "faults=[{at: 10s, for: 10s, crash: n1}]",
                "faults=[{at: 4s, for: 1s, crash: n1}]",
                "nodes.n6.start=110s"
            })
    void theLabAsksARunningMember(String change) {
        PrintedRun run = PrintedRun.of(directory, 0, "run chord-lab", "nodes.n.count=7", change);

        assertEquals(List.of("stored", "stored", "red", "green"), run.rows("/chordRequests", "result"));
    }
}
