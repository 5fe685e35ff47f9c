package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.check.Verdict;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SeededTest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Values are stored, removed and read while Chord members join, and fail one by one: clients see a map. */
class ChordEntriesTest {

    private static final String SCENARIO = """
        seed: %s
        stop: {at: 150s}
        network: {latency: 5ms..20ms, order: any}
        nodes: {n: {run: chord, count: 14, start: {every: 4s}, params: {successors: 4}}}
        workload:
        %s
        faults:
        %s
        expect: [{linearizable: map}, {finally: keys-at-their-owner}]
        """;

    private static final int MEMBERS = 14;
    private static final int SURVIVORS = 4;

    private static String request(int millis, String action, int node, int key) {
        return "- {at: %dms, do: %s, node: n%d, key: k%d}".formatted(millis, action, node, key);
    }

    /**
     * Runs a random schedule of requests and crashes, and reads all keys at the end.
     *
     * @param isLossy whether messages are lost; then lookups can be wrong, so nothing is read before the end
     */
    private static void run(Seed seed, int keys, boolean isLossy) {
        Rng random = new Rng(StreamKey.of(seed, "schedule"));
        List<Integer> live = new ArrayList<>();
        List<String> workload = new ArrayList<>();
        List<String> faults = new ArrayList<>();
        for (int second = 0; second < 120; second++) {
            if (second % 4 == 0 && second / 4 < MEMBERS) {
                live.add(1 + second / 4);
            }
            if (second >= 40 && second % 8 == 0 && live.size() > SURVIVORS) {
                int failing = live.remove(1 + random.below(live.size() - 1)); // others join through the first one
                faults.add("- {at: " + second + "s, crash: n" + failing + "}");
            }
            for (int millis = 1000 * second; millis < 1000 * second + 1000; millis += 250) {
                String change = random.chance(0.5) ? "put, value: v" + millis : "remove";
                String action = isLossy || random.chance(0.5) ? change : "get";
                workload.add(request(millis + random.below(250), action, random.pick(live), random.below(keys)));
            }
        }
        for (int key = 0; key < keys; key++) {
            workload.add(request(140_000, "get", random.pick(live), key));
        }
        if (isLossy) {
            faults.add("- {at: 0s, for: 125s, loss: {between: [n, n], p: 1%}}");
        }

        List<Verdict> verdicts = ScenarioRun.of(Scenario.parse(
                        SCENARIO.formatted(seed, String.join("\n", workload), String.join("\n", faults))))
                .verdicts();

        assertEquals(
                List.of(),
                verdicts.stream()
                        .filter(verdict -> !verdict.holds())
                        .map(Verdict::explanation)
                        .toList());
    }

    @Tag("proof")
    @SeededTest(
            seeds = 50,
            pinned = {12, 124})
    void areThoseOfAMap(Seed seed) {
        run(seed, 20, false);
    }

    @SeededTest(seeds = 50)
    @Tag("proof")
    void areThoseOfAMapOnceNoMessagesAreLost(Seed seed) {
        run(seed, 100, true);
    }
}
