package dsim.scenarios.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.random.Seed;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.hunt.shrink.ScenarioShrinker;
import dsim.scenarios.program.StalledException;
import dsim.scenarios.program.Variation;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.storage.Build;
import dsim.scenarios.storage.Journal;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Grading and shrinking compare runs. They must draw no conclusion from a run that has stalled.
class StalledRunTest {

    private static final ImmutableSet<Variation> VARIATIONS = ImmutableSet.copyOf(Variation.values());

    private final StalledException stall = new StalledException("p1", Duration.ofSeconds(30));
    private boolean hasStalled;

    @TempDir
    private Path directory;

    private void stallOnce(TraceEvent event) {
        if (!hasStalled && event.kind() == TraceEvent.Kind.START) {
            hasStalled = true;
            throw stall;
        }
    }

    private static ParseResult scenario(String check) {
        return new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", "{stop: {at: 9s}, nodes: {p: {run: bully, count: 2}}, expect: [{" + check + "}]}");
    }

    @Test
    void blamesNoVariation() throws IOException {
        Submission work = Submission.of(
                "ada",
                "ada",
                scenario("finally: leader-agreed, points: 1"),
                ImmutableSet.of("p"),
                ImmutableMap.of(),
                Optional.empty());
        Grading.Plan plan = new Grading.Plan(ImmutableList.of(Seed.of(1)), false, Duration.ofHours(1));
        try (Journal journal = Journal.open(directory.resolve("runs"), new Build("1", "1"), ImmutableList.of(), true)) {
            Grading grading = new Grading(plan, journal, Ticker.systemTicker(), this::stallOnce, () -> false, _ -> {});

            assertThrows(StalledException.class, () -> grading.markReference(work, VARIATIONS));
            hasStalled = false;
            assertSame(
                    stall,
                    grading.mark(work, VARIATIONS).flatMap(Mark::obstacle).orElseThrow());
            assertEquals(
                    Mark.Result.PASSED,
                    grading.mark(work, VARIATIONS).orElseThrow().result());
        }
    }

    @Test
    void endsTheShrinking() {
        ScenarioShrinker.Failing first = ScenarioShrinker.explicit(
                scenario("finally: two-leaders").draft().orElseThrow(), Seed.of(1), "hunt");

        assertThrows(
                StalledException.class, () -> ScenarioShrinker.shrink(first, this::stallOnce, () -> false, _ -> {}));
    }
}
