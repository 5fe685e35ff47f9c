package dsim.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.Collection;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares three properties with their definitions, on short random histories of three nodes.
class ReplicaPropertiesTest {

    private static final ImmutableList<Address> NODES =
            ImmutableList.of(Address.of("a", 1), Address.of("b", 1), Address.of("c", 1));

    private record Report(Address node, String value) {}

    private static void compare(
            Supplier<Condition> property,
            Function<String, Property.Event> fact,
            Predicate<List<Report>> holds,
            Predicate<List<Report>> hasEvidence) {
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            List<Report> reports = Stream.generate(
                            () -> new Report(NODES.get(random.nextInt(3)), "v" + random.nextInt(3)))
                    .limit(seed % 7)
                    .toList();
            Condition condition = started(property.get());

            reports.forEach(report -> emit(condition, report.node, fact.apply(report.value)));

            assertEquals(holds.test(reports), condition.holds(), "seed " + seed);
            assertEquals(holds.test(reports) && !hasEvidence.test(reports), condition.isVacuous(), "seed " + seed);
        }
    }

    private static Condition started(Condition condition) {
        NODES.forEach(node -> emit(condition, node, TraceEvent.Kind.START));
        return condition;
    }

    private static void emit(Condition condition, Address node, Object what) {
        condition.on(new TraceEvent()
                .set(what instanceof TraceEvent.Kind kind ? kind : TraceEvent.Kind.OBSERVATION, 0, node, what));
    }

    private static long values(Collection<Report> reports) {
        return reports.stream().map(Report::value).distinct().count();
    }

    private static Collection<Report> last(List<Report> reports) {
        return reports.stream()
                .collect(Collectors.toMap(Report::node, report -> report, (_, later) -> later))
                .values();
    }

    @Test
    void uniqueNeedsAsManyValuesAsReports() {
        compare(Property::unique, Property.Issued::new, all -> values(all) == all.size(), all -> all.size() > 1);
    }

    @Test
    void aLeaderMayRepeatItsOwnTerm() {
        compare(
                () -> Property.oneLeaderPerTerm(NODES),
                Property.Elected::new,
                all -> values(all) == Set.copyOf(all).size(),
                all -> !all.isEmpty());
    }

    @Test
    void sameStateComparesTheLastReportsOfAllNodes() {
        compare(
                () -> Property.sameState(NODES),
                value -> new Property.HasState("", value),
                all -> values(last(all)) <= 1,
                all -> last(all).size() == NODES.size());
    }

    @Test
    void aMissingKeyFailsUnlessItsNodeIsPausedOrHasRestarted() {
        Condition same = started(Property.sameState(NODES));
        Address behind = NODES.get(2);
        NODES.forEach(node -> emit(same, node, new Property.HasState("x", "1")));
        NODES.subList(0, 2).forEach(node -> emit(same, node, new Property.HasState("y", "2")));
        assertFalse(same.holds());
        assertEquals(behind, same.node());

        emit(same, behind, TraceEvent.Kind.PAUSE);
        assertTrue(same.holds() && !same.isVacuous());

        emit(same, behind, TraceEvent.Kind.CRASH);
        emit(same, behind, TraceEvent.Kind.START);
        emit(same, behind, new Property.HasState("x", "1"));
        assertTrue(same.isVacuous());
    }
}
