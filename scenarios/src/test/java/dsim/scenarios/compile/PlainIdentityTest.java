package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.algorithm.Algorithm;
import dsim.algorithm.Param;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.setup.NodeTable;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An identity record needs neither `@Param` nor a range.
class PlainIdentityTest {

    record Nothing() {}

    record Plain(int id) {}

    record Described(@Param("the rank") Integer rank) {}

    record HalfBounded(@Param(value = "the rank", min = "1") int rank, long serial) {}

    record Named(String name) {}

    private static final class Idle implements Actor<Nothing, Nothing> {
        @Override
        public void onMessage(Address from, Nothing message) {}
    }

    private static Algorithm<?, ?, ?> algorithm(Class<? extends Record> identity) {
        return Algorithm.<Nothing, Nothing, Nothing>named("idle", Nothing.class, Nothing.class, (_, _) -> new Idle())
                .summary("does nothing")
                .identity(identity)
                .build();
    }

    private static ParseResult read(Class<? extends Record> type, String identity) {
        return new ScenarioReader(AlgorithmRegistry.of(ImmutableList.of(algorithm(type))))
                .read("s", "{stop: {at: 1s}, nodes: {n: {run: idle, count: 3, identity: " + identity + "}}}");
    }

    private static List<Object> identities(Class<? extends Record> type, String identity) {
        Scenario scenario = read(type, identity).orThrow();
        return List.copyOf(NodeTable.of(scenario)
                .identitiesOf(scenario.algorithms().getFirst())
                .values());
    }

    @Test
    void aPlainRecordTakesPositionsListsAndRanges() {
        List<Object> all = List.of(new Plain(1), new Plain(2), new Plain(3));

        assertEquals(all, identities(Plain.class, "by-position"));
        assertEquals(all.reversed(), identities(Plain.class, "[3, 2, 1]"));
        assertEquals(Set.copyOf(all), Set.copyOf(identities(Plain.class, "1..3")));
    }

    @ParameterizedTest
    @ValueSource(classes = {Plain.class, Described.class, HalfBounded.class})
    void theDefaultRangeGivesDistinctIdentities(Class<? extends Record> type) {
        assertEquals(3, Set.copyOf(identities(type, "{}")).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1, 2, 2147483648]", "[0, 1, 2]"})
    void aNumberOutsideOfItsRangeIsRefused(String identity) {
        assertEquals(1, read(HalfBounded.class, identity).problems().size());
    }

    @Test
    void aComponentThatIsNoNumberIsRefused() {
        assertThrows(IllegalArgumentException.class, () -> algorithm(Named.class));
    }
}
