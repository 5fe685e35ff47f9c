package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Collections2;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The elections of a class, in every order of starting. The oracle is the textbook: the highest node wins.
class ClassElectionsTest {

    /// The parameters of the shipped labs.
    enum Lab {
        BULLY("bully", "probe-every: 1s"),
        QUIET_BULLY("bully", "initial-leader: highest, probe-every: never"),
        RING("ring", "probe-every: 1s"),
        QUIET_RING("ring", "initial-leader: none, elect-on-start: false, elect-if-late: true, probe-every: never");

        private final String algorithm;
        private final String params;

        Lab(String algorithm, String params) {
            this.algorithm = algorithm;
            this.params = params;
        }
    }

    private static final List<Integer> NODES = List.of(1, 2, 3);
    private static final int NOBODY = 0;

    /// Starts a class in which p1 holds an election soon after its start.
    private static VirtualClass started(Lab lab, List<Integer> sequence, int odd, int old) {
        VirtualClass group = new VirtualClass(lab.algorithm, lab.params);
        for (int node : sequence) {
            group.start(node, node == odd ? "smallest" : "largest", node == old);
            group.pass(1);
            if (node == 1) {
                group.elect(1);
            }
            group.pass(4);
        }
        return group;
    }

    private static void assertHealthy(VirtualClass group, String story) {
        assertEquals(List.of(3L, 3L, 3L), group.leaders(), story);
        NODES.forEach(node -> assertEquals(List.of(), group.blamedBy(node), story));
    }

    @ParameterizedTest
    @EnumSource
    @Tag("proof")
    void agreeAfterAnyRestartEvenBesideAnOldProcess(Lab lab) {
        for (List<Integer> sequence : Collections2.permutations(NODES)) {
            for (int restarted : NODES) {
                for (int old : List.of(NOBODY, restarted % 3 + 1)) {
                    String story = sequence + ", restarted " + restarted + ", old " + old;
                    VirtualClass group = started(lab, sequence, NOBODY, old);
                    assertHealthy(group, story);

                    group.start(restarted, "largest", false);
                    group.pass(4);
                    assertHealthy(group, story);

                    group.elect(restarted);
                    group.pass(5); // a ring would repeat a lost election only after 10 s
                    assertHealthy(group, story);
                    assertEquals(0, group.warnings, story);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void nameTheOtherOrderOnBothSidesAndFallSilentUntilItIsCorrected(Lab lab) {
        for (List<Integer> sequence : Collections2.permutations(NODES)) {
            for (int odd : NODES) {
                String story = sequence + ", odd " + odd;
                VirtualClass group = started(lab, sequence, odd, NOBODY);
                group.elect(1); // Bully shows an order only in an election
                group.pass(20);
                long early = group.electionMessages;
                group.pass(60);

                List<Integer> blaming = NODES.stream()
                        .filter(node -> node != odd && !group.blamedBy(node).isEmpty())
                        .toList();
                assertFalse(blaming.isEmpty(), story);
                blaming.forEach(node -> assertEquals(List.of("p" + odd), group.blamedBy(node), story));
                assertEquals(blaming.stream().map(node -> "p" + node).toList(), group.blamedBy(odd), story);
                assertTrue(early < 100, story + ": " + early);
                assertEquals(early, group.electionMessages, story);

                group.start(odd, "largest", false);
                group.pass(4);
                group.elect(1);
                group.pass(10);
                assertHealthy(group, story);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void blameNobodyForLostLateOrDuplicatedMessages(Lab lab) {
        Random random = new Random(1);
        VirtualClass group = started(lab, NODES, NOBODY, NOBODY);
        for (int slowest : List.of(10, 300, 3000)) {
            group.delays = () -> random.ints(random.nextInt(3), 1, slowest).toArray();
            for (int round = 0; round < 200; round++) {
                group.elect(1 + random.nextInt(3));
                group.pass(random.nextInt(5));
            }
            assertEquals(0, group.warnings, "delays up to " + slowest + " ms");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void nameAnOldProcessWithTheOtherOrderAndElectWithoutIt(int odd) {
        List<Integer> correct = NODES.stream().filter(node -> node != odd).toList();
        for (List<Integer> sequence : Collections2.permutations(NODES)) {
            VirtualClass group = started(Lab.BULLY, sequence, odd, odd);
            group.pass(14);
            long early = group.electionMessages;
            group.pass(60);
            long late = group.electionMessages - early;

            String story = sequence + ": " + early + " messages, then " + late;
            assertTrue(early < 100, story);
            // An old p3 finds a rival with each probe, and holds an election of 6 messages every 3 s.
            assertTrue(late <= (odd == 3 ? 120 : 0), story);
            for (int node : correct) {
                assertEquals(correct.get(1).longValue(), group.leaders().get(node - 1), story);
                boolean isUnanimous = group.leaders().stream().distinct().count() == 1;
                assertTrue(isUnanimous || group.blamedBy(node).contains("p" + odd), story);
            }

            group.elect(odd); // until then, it may follow the others' leader without showing its order
            group.pass(14);
            correct.forEach(node -> assertEquals(List.of("p" + odd), group.blamedBy(node), story));
        }
    }
}
