package dsim.junit;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.RunReport;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** {@link SimTest}, by tests that pass and fail on purpose. */
class SimTestTest {

    /** A seed with which the threads of {@link Race} switch within the update. */
    private static final long RACE = 16;

    private static final List<Object> SEEN = new ArrayList<>();

    /** The tests that are run by tests. */
    static class Example {

        @SimTest(
                seeds = 4,
                pinned = {9, 2})
        void seesSeeds(Seed seed) {
            SEEN.add(seed.value());
        }

        @SimTest(seeds = 20)
        void failsWithMultiplesOfSeven(Seed seed) {
            assertTrue(seed.value() % 7 != 0, "a multiple of seven");
        }

        @SimTest(scenario = "bully-leader-crash.yaml", seeds = 3)
        void sendsMessages(RunResult result) {
            SEEN.add(result.scenario().seed().value());
        }

        @SimTest(scenario = "one-message-lost.yaml", seeds = 2)
        void losesItsOnlyMessage() {}

        @SimTest(scenario = "raises.yaml", seeds = 2)
        void raisesAnException() {}

        @SimTest(scenario = "missing.yaml")
        void hasNoScenario() {}

        @SimTest(scenario = "idle-fault.yaml", seeds = 2)
        void isVacuous() {}

        @SimTest(scenario = "short-losses.yaml", seeds = 10)
        void isVacuousWithSomeSeeds(RunResult result) {
            SEEN.add(result.outcome());
        }

        @SimTest(scenario = "idle-check.yaml", seeds = 2)
        void judgesNothingUnderRandomFaults(RunResult result) {
            assertFalse(result.ledger().isIdleFrom(0));
            SEEN.add(new RunReport(result).document().summary());
        }

        @SimTest(scenario = "bully-bug-old-leader.yaml", pinned = 18)
        void hasABug() {}

        @SimTest(scenario = "storm-raft.yaml", seeds = 50)
        void survivesAStorm() {}

        @SimTest(scenario = "storm-no-failover.yaml", seeds = 3)
        void missesThePlannedDeadline() {}

        @SimTest(scenario = "storm-lost-vote.yaml", seeds = 50)
        void forgetsItsVoteInAStorm() {}

        @SimTest(scenario = "race.yaml", pinned = RACE)
        void runsAProgram() {}

        @SimTest(scenario = "race.yaml", pinned = RACE, vary = true)
        void variesAProgram() {}

        @ThreeSeeds
        void assumesOddSeeds(Seed seed) {
            Assumptions.assumeTrue(seed.value() % 2 == 1);
            SEEN.add(seed.value());
        }

        @ThreeSeeds
        void assumesTheImpossible() {
            Assumptions.abort("impossible");
        }

        @ThreeSeeds
        void isInterrupted(Seed seed) {
            SEEN.add(seed.value());
            Thread.currentThread().interrupt();
        }
    }

    @Retention(RetentionPolicy.RUNTIME)
    @SimTest(seeds = 3)
    @interface ThreeSeeds {}

    /** Runs a test of {@link Example}; returns the message of its failure, or an empty text. */
    private static String failure(String method) {
        SEEN.clear();
        Method test = Stream.of(Example.class.getDeclaredMethods())
                .filter(each -> each.getName().equals(method))
                .findFirst()
                .orElseThrow();
        return EngineTestKit.engine("junit-jupiter")
                .enableImplicitConfigurationParameters(true)
                .selectors(selectMethod(Example.class, test))
                .execute()
                .allEvents()
                .finished()
                .stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::getMessage)
                .findFirst()
                .orElse("");
    }

    @AfterEach
    void clearSeed() {
        System.clearProperty(SimTestExtension.SEED_PROPERTY);
    }

    @Tag("proof")
    @Test
    void namesAnExceptionBeforeTheCheckThatItBreaks() {
        String first = failure("raisesAnException").lines().toList().get(1);

        assertTrue(first.contains("KeyError") && first.contains("stop_and_wait.py:"), first);
    }

    @Test
    void runsPinnedSeedsFirst() {
        assertEquals("", failure("seesSeeds"));

        assertEquals(List.of(9L, 2L, 1L, 3L, 4L), SEEN);
    }

    @Test
    void runsTheRequestedSeedOnly() {
        System.setProperty(SimTestExtension.SEED_PROPERTY, "17");

        assertEquals("", failure("seesSeeds"));

        assertEquals(List.of(17L), SEEN);
    }

    @Test
    void reportsTheFirstFailingSeedAndItsReplayCommand() {
        String failure = failure("failsWithMultiplesOfSeven");

        assertAll(
                () -> assertTrue(failure.startsWith("2 of 20 seeds failed, first: seed 7\n"), failure),
                () -> assertTrue(failure.contains("a multiple of seven"), failure),
                () -> assertTrue(failure.contains("-Dseed=7"), failure));
    }

    @Test
    void runsAScenarioFromTheResources() {
        assertEquals("", failure("sendsMessages"));

        assertEquals(List.of(1L, 2L, 3L), SEEN);
    }

    @Tag("proof")
    @Test
    void failsOnlyTheWrongAlgorithmInAStorm() {
        String failure = failure("forgetsItsVoteInAStorm");

        assertTrue(failure.contains("one-leader-per-term failed"), failure);
        assertEquals("", failure("survivesAStorm"));
    }

    @Test
    void judgesThePlanWithoutTheStorm() {
        String failure = failure("missesThePlannedDeadline");

        assertTrue(failure.contains("at 11.000 s") && failure.contains("-Dseed=1"), failure);
    }

    @Test
    void reportsFailedChecksOfAScenario() {
        String failure = failure("losesItsOnlyMessage");

        Path report = Path.of(failure.substring(failure.lastIndexOf("report: ") + "report: ".length()));
        assertAll(
                () -> assertTrue(failure.startsWith("2 of 2 seeds failed, first: seed 1\n"), failure),
                () -> assertTrue(failure.contains("messages.delivered"), failure),
                () -> assertTrue(Files.readString(report).contains("seed 1"), failure));
    }

    @Test
    void failsIfAFaultHasNoEffect() {
        String failure = failure("isVacuous");

        assertTrue(failure.contains("vacuous: a fault had no effect"), failure);
        assertTrue(failure.contains("'-Dtest=SimTestTest$Example#isVacuous'"), failure);
    }

    @Test
    void passesIfOnlySomeRunsWithRandomFaultsAreVacuous() {
        assertEquals("", failure("isVacuousWithSomeSeeds"));
        assertEquals(Set.of(Status.PASS, Status.VACUOUS), Set.copyOf(SEEN));
    }

    @Test
    void givesTheReasonOfTheReportIfAllRunsWithRandomFaultsAreVacuous() {
        String failure = failure("judgesNothingUnderRandomFaults");

        assertEquals(2, SEEN.size(), failure);
        assertTrue(failure.contains("seed 1: " + SEEN.get(0)), failure);
    }

    @Test
    void skipsSeedsByAssumptions() {
        assertEquals("impossible", failure("assumesTheImpossible"));
        assertEquals("", failure("assumesOddSeeds"));
        assertEquals(List.of(1L, 3L), SEEN);
    }

    @Test
    void stopsWhenItIsInterrupted() {
        assertEquals("interrupted at seed 2", failure("isInterrupted"));
        assertEquals(List.of(1L), SEEN);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    @Tag("proof")
    void printsACommandThatShrinksTheFailure(@TempDir Path directory) throws Exception {
        String command = failure("hasABug").replaceFirst("(?s).*\nshrink: ([^\n]*).*", "$1");

        Process hunt = new ProcessBuilder("sh", "-c", command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        String out = String.join("\n", hunt.inputReader().lines().toList());
        assertEquals(1, hunt.waitFor(), out);
        assertTrue(Files.exists(directory.resolve("hunt-bully-bug-old-leader-18.yaml")), out);
        Path arguments = Path.of(command.replaceFirst(".*?@(.*dsim\\.args).*", "$1"));
        assertTrue(Files.readAllLines(arguments).contains("\"-ea\""), "an actor's assertions count, as in the test");
    }

    @Test
    @Tag("proof")
    @DisabledOnOs(OS.WINDOWS)
    void runsAProgramOfItsClassPathAndVariesIt(@TempDir Path directory) throws Exception {
        assertEquals("", failure("runsAProgram"));
        String failure = failure("variesAProgram");
        assertTrue(failure.contains("LOST") && failure.contains("--debug a"), failure);

        String command = failure.replaceFirst("(?s).*\nshrink: ([^\n]*).*", "$1");
        Process hunt = new ProcessBuilder("sh", "-c", command + " --no-shrink")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        String out = String.join("\n", hunt.inputReader().lines().toList());
        assertEquals(1, hunt.waitFor(), out);
        assertTrue(out.contains("LOST"), out);
    }

    @Test
    void reportsWhereAMissingScenarioWasSearched() {
        String failure = failure("hasNoScenario");

        assertTrue(failure.contains("missing.yaml"), failure);
    }
}
