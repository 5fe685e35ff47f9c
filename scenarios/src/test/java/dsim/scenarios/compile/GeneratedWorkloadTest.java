package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.raft.RaftInput.Put;
import dsim.random.Seed;
import dsim.scenarios.model.PlannedAction;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Requests that are drawn from the seed.
class GeneratedWorkloadTest {
    private static final String PUTS =
            "{at: 1s, every: 20ms..60ms, until: 3s, do: put, node: {pick: 1, of: n}, key: {one-of: [a, 'b, c']}, value: {unique: v}}";

    private static String yaml(String workload) {
        return "{stop: {at: 4s}, nodes: {n: {run: raft, count: 3}}, workload: [" + workload + "]}";
    }

    private static ImmutableList<PlannedAction> drawn(String workload, int seed) {
        return Scenario.parse(yaml(workload))
                .withSeed(Seed.of(seed))
                .withDrawnRequests()
                .workload();
    }

    @Test
    void repeatFromTheFirstTimeToTheEndOfTheRun() {
        assertEquals(
                List.of(1L, 2L, 3L, 4L),
                Lists.transform(
                        drawn("{at: 1s, every: 1s, do: get, node: n1, key: a}", 1),
                        action -> action.at().toSeconds()));
    }

    @Test
    void useEveryChoiceAndNoValueTwice() {
        ImmutableList<PlannedAction> actions = drawn(PUTS + ", " + PUTS, 1);

        List<Put> puts = Lists.transform(actions, action -> (Put) action.message());
        assertEquals(101, actions.size(), 10.0);
        assertEquals(3, actions.stream().map(PlannedAction::nodes).distinct().count());
        assertEquals(
                List.of("a", "b, c"),
                puts.stream().map(Put::key).distinct().sorted().toList());
        assertEquals(puts.size(), puts.stream().map(Put::value).distinct().count());
    }

    @Test
    void dependOnTheSeedButNotOnWrittenRequests() {
        ImmutableList<PlannedAction> behindAnother = drawn("{at: 2s, do: get, node: n1, key: a}, " + PUTS, 1);

        assertEquals(drawn(PUTS, 1), behindAnother.subList(1, behindAnother.size()));
        assertNotEquals(drawn(PUTS, 1), drawn(PUTS, 2));
    }

    @Test
    void giveTheSameRunWhenTheyAreListed() {
        ParseResult parsed = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("a", yaml(PUTS + ", {at: 1s, do: get, node: n, key: a}"));

        String listed =
                parsed.draft().orElseThrow().withDrawnRequests(parsed.orThrow()).text();

        assertFalse(listed.contains("every"), listed);
        assertEquals(
                ScenarioRun.evaluate(parsed.orThrow()).digest(),
                ScenarioRun.evaluate(Scenario.parse(listed)).digest());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node: n1, key: a, until: 2s | needs 'every'",
                "node: n1, key: a, every: 1s, until: 1ms | must not be before",
                "node: n1, key: a, every: 1ns | more than 100,000 requests",
                "node: n1, key: {one-of: []} | at least one value",
                "node: n1, key: {any: a} | expected a value",
                "node: {pick: 4, of: n}, key: a | cannot pick more than 3"
            })
    void areRefusedWithTheCause(String keys, String error) {
        String message = assertThrows(IllegalArgumentException.class, () -> drawn("{at: 1s, do: get, " + keys + "}", 1))
                .toString();

        assertTrue(message.contains(error), message);
    }
}
