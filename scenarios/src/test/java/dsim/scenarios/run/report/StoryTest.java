package dsim.scenarios.run.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation;
import dsim.document.Answer;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// The story and the answer of shipped scenarios agree with their events.
class StoryTest {

    private static final int SEEDS = 5;
    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();
    private static final Pattern LEADERS = Pattern.compile("(?:^|; )([^;]+) (?:leads|lead at once)$");
    private static final Pattern GAPS =
            Pattern.compile("no node leads for ([0-9.]+).(m?s) \\(([0-9]+) gaps?(, (?:[0-9]+ )?too short)?");
    private static final Pattern COST = Pattern.compile("elections? costs? ([0-9,]+) message");

    /// Who leads when, and what elections send, from the events alone.
    private static final class Log implements TraceSink {

        final NavigableMap<Long, Set<String>> leaders = new TreeMap<>();
        final Set<String> believers = new HashSet<>();
        final Set<String> paused = new HashSet<>();
        long messages;

        @Override
        public void on(TraceEvent event) {
            String node = event.node().host();
            switch (event.kind()) {
                case CRASH -> {
                    believers.remove(node);
                    paused.remove(node);
                }
                case PAUSE -> paused.add(node);
                case RESUME -> paused.remove(node);
                case SEND ->
                    messages += MessageTypes.nameOf(event.subject()).matches("Election|Ok|Coordinator") ? 1 : 0;
                default -> {
                    if (event.subject() instanceof ElectionObservation.BecameLeader) {
                        believers.add(node);
                    } else if (event.subject() instanceof ElectionObservation) {
                        believers.remove(node);
                    }
                }
            }
            leaders.put(event.timeNanos(), Sets.difference(believers, paused).immutableCopy());
        }
    }

    static Stream<String> elections() {
        return REGISTRY.scenarios().names().stream()
                .filter(name -> name.matches("(bully|ring|chang|gcd)-.*") && !name.equals("gcd-greetings"));
    }

    static Stream<String> otherRoles() {
        return REGISTRY.scenarios().names().stream().filter(name -> name.matches("(raft|berkeley)-.*"));
    }

    private static Scenario scenario(String name, int seed) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), Overrides.none())
                .orThrow()
                .withSeed(Seed.of(seed));
    }

    private static String answer(RunResult result) {
        return String.join(
                " ", Answer.in(new RunReport(result).document().sections()).sentences());
    }

    @Test
    void doesNotRepeatTheSameLeadersInAnotherOrder() {
        for (int seed = 1; seed <= 20; seed++) {
            RunResult result = ScenarioRun.evaluate(Scenario.parse("""
                seed: %d
                stop: {at: 6s}
                network: {latency: 20ms..40ms, loss: 30%%}
                nodes: {p: {run: bully, count: 4, params: {probe-every: 300ms, answer-within: 300ms}}}
                """.formatted(seed)));
            Set<String> before = Set.of();
            for (String moment : new RunStory(result).moments().values()) {
                Set<String> words = Set.copyOf(List.of(moment.split(",? ", -1)));
                assertNotEquals(before, words, "seed " + seed);
                before = words;
            }
        }
    }

    @ParameterizedTest
    @MethodSource("elections")
    @Tag("proof")
    void tellsLeadersGapsAndMessagesAsTheyWere(String name) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            Log log = new Log();
            RunResult result = ScenarioRun.of(scenario(name, seed), log);
            String answer = answer(result);
            String context = "seed " + seed + ": " + answer + " " + RunReport.story(result);

            assertGaps(log, result.virtualNanos(), answer, context);
            assertLeaders(log, result, answer.contains("too short to list"), context);
            Matcher cost = COST.matcher(answer);
            assertEquals(
                    log.messages, cost.find() ? Long.parseLong(cost.group(1).replace(",", "")) : 0, context);
        }
    }

    private static void assertGaps(Log log, long endNanos, String answer, String context) {
        long nanos = 0;
        int gaps = 0;
        boolean hasLed = false;
        boolean isOpen = false;
        for (Map.Entry<Long, Set<String>> state : log.leaders.entrySet()) {
            boolean isGap = hasLed && state.getValue().isEmpty();
            gaps += isGap && !isOpen ? 1 : 0;
            nanos += isGap
                    ? Objects.requireNonNullElse(log.leaders.higherKey(state.getKey()), endNanos) - state.getKey()
                    : 0;
            hasLed |= !state.getValue().isEmpty();
            isOpen = isGap;
        }
        Matcher said = GAPS.matcher(answer);
        assertEquals(gaps, said.find() ? Integer.parseInt(said.group(3)) : 0, context);
        if (gaps > 0) {
            double seconds = Double.parseDouble(said.group(1)) / (said.group(2).equals("ms") ? 1000 : 1);
            assertEquals(nanos / 1e9, seconds, seconds / 1000, context);
        }
    }

    /// A node that the story calls leader leads until the story says otherwise, except in gaps that the answer has
    /// counted.
    private static void assertLeaders(Log log, RunResult result, boolean hasShortGaps, String context) {
        NavigableMap<Long, String> said = new TreeMap<>();
        RunReport.story(result).forEach((nanos, words) -> {
            Matcher leaders = LEADERS.matcher(words);
            if (leaders.find()) {
                said.put(nanos, leaders.group(1));
            }
        });
        log.leaders.tailMap(said.firstKey()).forEach((nanos, leaders) -> {
            String names = said.floorEntry(nanos).getValue();
            if (names.equals("no node")) {
                assertTrue(leaders.size() != 1, nanos + " " + context);
            } else if (!names.contains(" ") && !names.contains("–")) {
                assertTrue(leaders.contains(names) || (leaders.isEmpty() && hasShortGaps), nanos + " " + context);
            } else {
                assertTrue(leaders.size() != 1, nanos + " " + context);
            }
        });
    }

    @ParameterizedTest
    @MethodSource("otherRoles")
    @Tag("proof")
    void givesNoRoleToANodeThatIsDown(String name) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            List<TraceEvent> crashes = new ArrayList<>();
            RunResult result = ScenarioRun.of(scenario(name, seed), event -> {
                if (event.kind() == TraceEvent.Kind.CRASH) {
                    crashes.add(event.copy());
                }
            });

            for (TraceEvent crash : crashes) {
                String state = RunReport.story(result).headMap(crash.timeNanos(), true).values().stream()
                        .filter(words -> words.matches(".* (leads|is master)"))
                        .reduce("", (_, second) -> second);
                assertFalse(
                        state.matches("(.*; )?" + crash.node().host() + " (leads|is master)"),
                        "seed " + seed + ": " + state);
            }
        }
    }

    /// A live run sees the end of its own leader at once, but notices the end of another program's leader only later.
    @ParameterizedTest
    @CsvSource({"student1, false", "2/2000000, true"})
    void saysIfAGapCountsOnlyFromWhenItWasNoticed(String leader, boolean isNoticedLate) {
        RunResult run = ScenarioRun.of(scenario("gcd-birthday-election", 1));
        ImmutableList<RoleChange> roles = ImmutableList.of(
                new RoleChange(0, "leader", ImmutableList.of(Address.of(leader, 1))),
                new RoleChange(1_000_000_000, "leader", ImmutableList.of()));
        RunResult live = new RunResult(
                run.scenario(),
                run.outcome(),
                run.digest(),
                run.marks(),
                run.virtualNanos(),
                run.verdicts(),
                run.ledger(),
                run.metrics(),
                roles,
                run.sections(),
                run.theory(),
                run.limitations(),
                run.doubts(),
                run.thrown(),
                run.ending(),
                run.plannedFaults(),
                run.finishedElection(),
                run.duties(),
                run.causes(),
                run.trail(),
                run.story(),
                run.hints());

        String sentences = new RunStory(live).gapsAndOverlaps(true).toString();

        assertEquals(isNoticedLate, sentences.contains("noticed"), sentences);
    }
}
