package dsim.scenarios.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MoreCollectors;
import dsim.fault.FaultReport;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The short answer and the page of a hunt show each fault of the shrunk file that had an effect before the failure.
/// The oracle is the list of faults in a further run of that file.
class KeptFaultsLawTest {

    private static final String HIDDEN = "other fault";
    private static final String RANDOM_LOSS = "loses packets at random";

    @TempDir
    private Path directory;

    private Path shrunkFile() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().matches("hunt-.*[0-9]\\.yaml"))
                    .collect(MoreCollectors.onlyElement());
        }
    }

    private String hunt(String arguments) {
        Shell.Said said = new Commands(directory).run("hunt " + arguments + " --brief");
        said.assertSays(ExitCode.FAILED);
        return said.out().replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @SampleOf(
            values =
                    @ValueSource(
                            strings = {
                                "bully-bug-old-leader",
                                "bully-bug-no-repeat",
                                "raft-bug-lost-vote",
                                "bully-leader-crash --loss 30%",
                                "bully-coordinator-collapses --loss 20%",
                                "chang-roberts-all-start --loss 5%",
                                "ring-leader-crash --loss 10%",
                                "bully-bug-old-leader --seeds 18..18 --no-shrink"
                            }))
    @Tag("proof")
    void holdsFor(String arguments) throws IOException {
        String answer = hunt(arguments);

        Path file = shrunkFile();
        String page = Files.readString(Path.of(file.toString().replace(".yaml", ".html")));
        RunResult run = ScenarioRun.evaluate(Scenario.parse(Files.readString(file)));
        long failureNanos = FailureStory.firstFailure(run).orElseThrow().atNanos();
        List<FaultReport.Line> kept = run.ledger().lines().stream()
                .filter(line -> line.firedAtNanos().orElse(Long.MAX_VALUE) <= failureNanos)
                .toList();
        boolean isLossy = run.scenario().network().base().loss().share() > 0;
        assertThat(kept.size() + (isLossy ? 1 : 0)).isPositive();
        assertThat(answer.contains(RANDOM_LOSS)).as(answer).isEqualTo(isLossy);
        assertThat(page.contains(RANDOM_LOSS)).isEqualTo(isLossy);
        if (kept.size() <= 12) {
            assertThat(answer).doesNotContain(HIDDEN);
            assertThat(page.contains(HIDDEN)).isFalse();
            kept.stream()
                    .filter(line -> !line.entry().fault().kind().isRepair()) // a fault's row tells when it ends
                    .forEach(line -> assertThat(answer).contains(timeOfRow(line)));
        }
    }

    private static String timeOfRow(FaultReport.Line line) {
        boolean hitsOneMessage = line.entry().fault().singleMessage().isPresent();
        long nanos = (hitsOneMessage ? line.firedAtNanos() : line.armedAtNanos()).orElseThrow();
        return String.format(Locale.ROOT, " %.3f ", nanos / 1e9);
    }

    /// The pauses have nothing to do with the failure, so the trail would not choose them by itself.
    @ParameterizedTest
    @ValueSource(ints = {12, 13})
    void endsAtTwelveFaults(int faults) throws IOException {
        String pauses = IntStream.range(1, faults)
                .mapToObj(second -> "  - {at: " + second + "s, for: 1ms, pause: p1}\n")
                .collect(Collectors.joining());
        Files.writeString(directory.resolve("s.yaml"), """
                nodes: {p: {run: bully, count: 4}}
                stop: {at: 40s}
                expect: [{always: at-most-one-leader}]
                faults:
                  - {at: 20s, partition: [[p1, p2], [p3, p4]]}
                  - {at: 35s, crash: p1}
                """ + pauses);

        String answer = hunt("s.yaml --seeds 1 --no-shrink");

        assertThat(answer.contains(HIDDEN)).as(answer).isEqualTo(faults > 12);
        assertThat(answer).doesNotContain("35.000");
    }

    @ParameterizedTest
    @ValueSource(strings = {"chang-roberts-all-start --loss 5%", "ring-process-five-starts --loss 10%"})
    void replacesRandomLossAlthoughTheAlgorithmAssumesNone(String arguments) throws IOException {
        hunt(arguments);

        Scenario shrunk = Scenario.parse(Files.readString(shrunkFile()));

        assertThat(shrunk.network().base().loss().share()).isZero();
        assertThat(shrunk.faults().entries())
                .anyMatch(entry -> entry.fault().singleMessage().isPresent());
    }
}
